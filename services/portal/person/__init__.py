"""Portal pages and sections for the contact details of applicants and offices, and for an applicant's earlier cases."""
