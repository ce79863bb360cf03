"""What a treasury reports about the lines of payment orders."""
