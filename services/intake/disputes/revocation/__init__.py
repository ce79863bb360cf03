"""The head's cancellation of a grant that was obtained with knowingly false documents."""
