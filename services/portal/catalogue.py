"""Services: what one can apply for, what it needs, how long it takes."""

from starlette.responses import Response

from services.portal.interface import INTAKE
from services.portal.telling import Teller
from services.portal.visit import Visit


async def services(visit: Visit) -> Response:
    """Those that have ended are folded away: a real installation has all that came along, of other regions too."""
    found = await visit.interface.get(f"{INTAKE}/procedures")
    say = Teller(visit.language, visit.interface.now, {})
    over = [] if visit.demonstration else [p for p in found if not (p["in_force"] or say.is_ahead(p))]
    return visit.page("services.html", found=[p for p in found if p not in over], over=over)


async def service(visit: Visit) -> Response:
    at = f"{INTAKE}/procedures/{visit.request.path_params['act']}/{visit.request.path_params['procedure']}"
    found = await visit.interface.get(at)
    offered = visit.roles and (found["in_force"] or "operator" in visit.roles)
    commands = await visit.interface.get(f"{at}/commands") if offered else []
    commands = [c for c in commands if not c["item"]]  # figures stand on the act's page, each under its name
    begin = next((visit.seal.sealed(visit.account, c) for c in commands if c["name"] == "begin-application"), None)
    return visit.page("service.html", found=found, procedure=found["procedure"], commands=commands, begin=begin)
