"""Everything that a demo adds to the processes of an installation. What only one process needs is imported there."""

from collections.abc import Callable
from dataclasses import dataclass

from fastapi import APIRouter, Depends, FastAPI, WebSocket

from reglament.demo import ncalayer
from reglament.demo.certificate_authority import DemoCertificateAuthority
from reglament.demo.clock_reservation import ReserveDemoClock
from reglament.demo.filling.jobs import FillingJobs
from reglament.demo.legal_clock import DemoClockTime
from shared.contracts.questions import QuestionAsked
from shared.identity.roles import Role
from shared.kernel.node import ServiceNode
from shared.kernel.runtime.demonstration_clock import DemonstrationClock
from shared.web.access import allow_anyone, allow_roles
from shared.web.idempotency import allow_without_idempotency_key


@dataclass(frozen=True)
class DemoAttachment:
    clock: DemonstrationClock
    secret: bytes

    def build_authority(self) -> DemoCertificateAuthority:
        return DemoCertificateAuthority(self.secret, self.clock)

    def add_reactions(self, intake: ServiceNode) -> None:
        from reglament.demo.register import when_question_is_asked_then_answer_as_demo_register

        intake.reactions = {
            **intake.reactions,
            QuestionAsked.name(): when_question_is_asked_then_answer_as_demo_register,
        }

    async def add_agencies(self, intake: ServiceNode) -> None:
        from reglament.demo.register import add_simulated_state_register

        await add_simulated_state_register(intake)

    def add_routes(self, app: FastAPI, prefix: str, get_operator_token: Callable[[], str] | None) -> None:
        jobs = FillingJobs()
        app.include_router(_build_clock_router(prefix, self.clock, jobs))
        app.include_router(_build_demo_signing_router(prefix, self.build_authority()))
        if get_operator_token:
            from reglament.demo.api import build_demo_router
            from reglament.demo.demonstration import DemoSession

            app.include_router(build_demo_router(prefix, DemoSession(get_operator_token, self.clock, jobs)))


def _build_demo_signing_router(prefix: str, authority: DemoCertificateAuthority) -> APIRouter:
    router = APIRouter(prefix=prefix, dependencies=[Depends(allow_anyone)])

    @router.websocket("/ncalayer")
    async def serve_ncalayer_websocket(socket: WebSocket) -> None:
        await ncalayer.serve_ncalayer_socket(socket, authority)

    return router


def _build_clock_router(prefix: str, clock: DemonstrationClock, jobs: FillingJobs) -> APIRouter:
    router = APIRouter(prefix=prefix, tags=["clock"])
    operators = [Depends(allow_roles(Role.OPERATOR)), Depends(allow_without_idempotency_key)]

    @router.get("/clock", name="read", summary="Get the legal time", dependencies=[Depends(allow_anyone)])
    async def get_demo_clock_time() -> DemoClockTime:
        return DemoClockTime(now=await clock.read_shared_time())

    @router.put("/clock", name="move", summary="Set the legal time, forwards or backwards", dependencies=operators)
    async def set_demo_clock_time(to: DemoClockTime) -> DemoClockTime:
        jobs.require_no_job_has_clock()
        await clock.set_time(to.now)
        return DemoClockTime(now=await clock.now())

    @router.put("/clock/reservation", name="reserve", summary="Keep stories from starting", dependencies=operators)
    async def reserve_demo_clock(command: ReserveDemoClock) -> ReserveDemoClock:
        jobs.reservation.reserve(command.seconds)
        return command

    return router
