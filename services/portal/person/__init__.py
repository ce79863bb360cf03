"""Portal pages and sections that show contact details of applicants and offices, and the help that an applicant got earlier."""
