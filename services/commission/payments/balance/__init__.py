"""The balance of an application month by month, for its applicant and for officials."""
