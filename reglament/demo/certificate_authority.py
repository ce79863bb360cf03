"""Certificate authority of a demo. It issues GOST certificates to fictional users and never revokes any.

Its keys are derived from the installation's secret, so all processes share them and each installation has its own.
"""

from dataclasses import dataclass, field
from functools import cached_property, partial

from asn1crypto import core

from reglament.demo.certificates import CertificateWithKey, GostKey, create_root_certificate_authority
from reglament.demo.filling.story_staff import load_staff_by_story
from reglament.demo.people import DEMO_APPLICANT, DEMO_USERS
from shared.calendar.clock import Clock
from shared.eds.trust import DEMO_EXTENSION_OID, SignatureTrustConfig

DEMO_CERTIFICATE_AUTHORITY_NAME = "КӨРСЕТІЛІМНІҢ КУӘЛАНДЫРУШЫ ОРТАЛЫҒЫ"
INDIVIDUAL_KEY_USAGE_OIDS = ("1.2.398.3.3.4.1.1",)
ORGANISATION_HEAD_KEY_USAGE_OIDS = ("1.2.398.3.3.4.1.2", "1.2.398.3.3.4.1.2.1")
ORGANISATION_NAME = "«Көрсетілім» ЖШС"


def _find_certificate_holder_name(iin: str) -> str:
    """Return the name of the demo user with this IIN. For an unknown IIN, return the demo applicant's name."""
    names = {person.number: person.name for person in DEMO_USERS.values()}
    names |= {person.iin: person.name for staff in load_staff_by_story().values() for person in staff.people.values()}
    return names.get(iin, DEMO_APPLICANT.name)


@dataclass
class DemoCertificateAuthority:
    secret: bytes
    clock: Clock
    root: CertificateWithKey = field(init=False)
    _holders: dict[tuple[str, str | None], CertificateWithKey] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self.root = create_root_certificate_authority(
            DEMO_CERTIFICATE_AUTHORITY_NAME, GostKey(self.secret, "authority"), DEMO_EXTENSION_OID
        )

    @property
    def trust_configuration(self) -> SignatureTrustConfig:
        return SignatureTrustConfig("either", (self.root.certificate,), self.answer_ocsp_request)

    @cached_property
    def time_stamping_service(self) -> CertificateWithKey:
        subject = {"common_name": "КӨРСЕТІЛІМНІҢ УАҚЫТ БЕЛГІСІ ҚЫЗМЕТІ", "country_name": "KZ"}
        return self.root.issue_certificate(subject, GostKey(self.secret, "time stamps"), purposes=("time_stamping",))

    async def answer_ocsp_request(self, request: bytes) -> bytes:
        return self.root.build_ocsp_response(request, await self.clock.now(), {"good": core.Null()})

    def get_certificate_and_key(self, iin: str | None, bin_: str | None = None) -> CertificateWithKey:
        """Return the certificate and key of the person with this IIN (personal identification number).

        If a BIN (organisation number) is given, the certificate names the person as the head of that organisation.
        """
        number = iin or DEMO_APPLICANT.number
        if (number, bin_) not in self._holders:
            subject = {
                "common_name": _find_certificate_holder_name(number).upper(),
                "serial_number": f"IIN{number}",
                "country_name": "KZ",
                **({"organization_name": ORGANISATION_NAME, "organizational_unit_name": f"BIN{bin_}"} if bin_ else {}),
            }
            issue = partial(
                self.root.issue_certificate,
                purposes=(
                    "email_protection",
                    *(ORGANISATION_HEAD_KEY_USAGE_OIDS if bin_ else INDIVIDUAL_KEY_USAGE_OIDS),
                ),
            )
            self._holders[number, bin_] = issue(subject, GostKey(self.secret, f"{number} {bin_}"))
        return self._holders[number, bin_]
