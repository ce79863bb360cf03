def has_sms_text(template):
    return True


async def compose_sms_text(work, case, message):
    return None
