"""The connection to the mail server is closed even if nobody waits for it any more."""

import asyncio
import socket
import warnings

from services.notification.mail.smtp import MailSettings, SmtpConnection
from tests.support.waiting import TEST_TIMEOUT_SECONDS


async def test_connection_is_closed_if_the_service_stops_while_it_connects() -> None:
    with socket.create_server(("127.0.0.1", 0)) as server, warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always", ResourceWarning)
        server.settimeout(TEST_TIMEOUT_SECONDS)
        port = server.getsockname()[1]
        connecting = asyncio.create_task(SmtpConnection.connect(MailSettings(host="127.0.0.1", port=port)))
        client, _ = await asyncio.to_thread(server.accept)
        connecting.cancel()
        await asyncio.wait([connecting])
        with client:
            client.settimeout(TEST_TIMEOUT_SECONDS)
            client.sendall(b"220 post office\r\n250 well\r\n")
            while await asyncio.to_thread(client.recv, 1024):
                pass
    assert not [warning for warning in caught if str(port) in str(warning.message)]
