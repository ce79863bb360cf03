"""The groups of roles by which the portal chooses pages and menus. The API checks access itself."""

APPLICANT_ROLES = ("applicant", "representative")
"""The roles of people who apply for services. All other roles are officials."""
EVALUATION_ROLES = ("evaluator", "evaluated-body", "reporter")
ROLES_WITHOUT_WORK_QUEUE = (*APPLICANT_ROLES, *EVALUATION_ROLES, "operator", "auditor")
CASE_HANDLER_ROLES = ("chancellery", "executor", "head", "secretary")
"""The roles of officials who handle the cases of a service provider (government office) and can search all of its
cases.
"""
