"""Commands for a whole installation: logging in, rebuilding, preparing an upgrade, backing up and restoring."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from reglament.operate.health import EXIT_CHECK_FAILED
from reglament.operate.rest import call_api, run_async_or_exit_on_error
from reglament.output import JsonOutputOption, print_result
from reglament.storage.home_folder import find_data_folder
from shared.contracts.services import SERVICES, Service
from shared.progress import track_progress

if TYPE_CHECKING:
    from reglament.storage.restore import RestoredInstallation

app = typer.Typer(no_args_is_help=True)
REBUILD_TIMEOUT_SECONDS = 3600.0
MISSING_EVENTS_WARNING = """
It takes no commands: other services have {missing} of its events that the backup lacks. `reglament verify` lists them.
Restore a later backup, or one that holds the complete event store."""
LOST_WORK_ADVICE = """\
The work after {taken_at:%Y-%m-%d %H:%M} UTC is not in this backup. Repeat every later erasure. What the bank has paid since then
is due again: have the executors record it before they send the bank another list."""
KEYS_RESTORED_ADVICE = "The keys are in {home}. Restore the databases before you start the installation."
BACKUP_KEY_ADVICE = """\
The secret key is in {file}. Keep two copies, away from the server and the backups: without it, nobody can restore them.
On the server, run: reglament backup FOLDER --encrypt-to {public_key}"""


def _parse_service_name(name: str) -> str:
    """Return the service name given on the command line, or raise BadParameter if there is no such service.

    The name is checked here because Typer cannot restrict a repeatable option to a list of choices.
    """
    if name not in SERVICES:
        raise typer.BadParameter(f"there is no service {name}; there are: {', '.join(SERVICES)}")
    return name


@app.command()
def rebuild(
    service: Annotated[Service, typer.Argument(help="Service that owns the read model.")],
    view: Annotated[str, typer.Argument(help="Name of the read model, such as cabinet or queue.")],
    as_json: JsonOutputOption = False,
) -> None:
    """Rebuild a read model from its service's events. The old one stays in use until the new one is ready."""
    from reglament.client.rebuilding import rebuild_read_model

    result = call_api(lambda client: rebuild_read_model(client, service, view), timeout_seconds=REBUILD_TIMEOUT_SECONDS)
    print_result(result, as_json, lambda t: f"{t['view']}: {t['rows']} rows")


@app.command()
def login(
    url: Annotated[str, typer.Argument(help="Base URL, such as https://reglament.example.kz")],
    as_json: JsonOutputOption = False,
) -> None:
    """Log in to another installation with an IIN or BIN and a password. Later commands go to that installation.

    Also prompts for the code of an official's second factor, and sets one up at the first login.
    """
    from reglament.client.connection import log_in
    from shared.tls import is_unprotected_url

    if is_unprotected_url(url):
        raise typer.BadParameter("the password would reach another machine unencrypted; use its https address")
    number = typer.prompt("IIN or BIN", err=True)
    password = typer.prompt("Password", hide_input=True, err=True)
    advice = run_async_or_exit_on_error(log_in(url, number, password, _ask_for_code, _ask_to_enrol), title=None)
    if advice.recovery_codes:
        heading = "Keep these recovery codes apart from your phone. Each works once, and they are not shown again."
        typer.echo("\n".join([heading, *advice.recovery_codes]), err=True)
    if advice.is_password_weak:
        typer.echo(f"Your password is easy to guess. Choose a new one at {url.rstrip('/')}/account.", err=True)
    print_result({"url": url}, as_json, lambda t: f"Logged in at {t['url']}.")


def _ask_for_code() -> str:
    return str(typer.prompt("Code from the authenticator app, or a recovery code", err=True))


def _ask_to_enrol(secret: str) -> str:
    typer.echo(f"You need a second factor. Type this key into an authenticator app: {secret}", err=True)
    return str(typer.prompt("Code from the authenticator app", err=True))


@app.command()
def logout(as_json: JsonOutputOption = False) -> None:
    """Log out. Later commands go to the local installation again."""
    from reglament.client.connection import log_out

    run_async_or_exit_on_error(log_out())
    print_result({}, as_json, lambda _: "Logged out.")


@app.command("backup-key")
def create_backup_key(
    file: Annotated[Path, typer.Argument(help="New file for the secret key. Keep it away from the server.")],
    as_json: JsonOutputOption = False,
) -> None:
    """Create a key for encrypted backups, and print its public key. Run this on another machine than the server."""
    import asyncio

    from reglament.storage.backup_encryption import create_key_file

    public_key = run_async_or_exit_on_error(asyncio.to_thread(create_key_file, file), "Creating the key")
    print_result({"file": str(file), "public_key": public_key}, as_json, lambda t: BACKUP_KEY_ADVICE.format(**t))


@contextmanager
def _report_interruption() -> Iterator[None]:
    """Make SIGTERM act like Ctrl-C, so that the command deletes its unfinished work. Tell the user if either happens."""
    from reglament.foreground import stop_on_sigterm

    stop_on_sigterm()
    try:
        yield
    except KeyboardInterrupt:
        typer.echo("The command was interrupted before it had finished. Run it again.", err=True)
        raise


@app.command()
@_report_interruption()
@track_progress("Loading Reglament")
def backup(
    to: Annotated[Path, typer.Argument(help="Target folder. An older backup is replaced once this one is complete.")],
    service: Annotated[
        list[str] | None,
        typer.Option("--service", parser=_parse_service_name, metavar="SERVICE", help="Only this service. Repeatable."),
    ] = None,
    encrypt_to: Annotated[
        list[str] | None,
        typer.Option(metavar="PUBLIC_KEY", help="Encrypt for this key from `reglament backup-key`. Repeatable."),
    ] = None,
    keep: Annotated[
        int | None, typer.Option(min=1, help="Write into a new subfolder, and keep this many backups in the folder.")
    ] = None,
    as_json: JsonOutputOption = False,
) -> None:
    """Back up every service's database and the key vault to a folder. The installation may be running."""
    from reglament.storage.backup import create_backup
    from reglament.storage.backup_rotation import create_backup_and_delete_oldest
    from shared.kernel.runtime.niceness import lower_process_priority

    if keep and service:
        raise typer.BadParameter("only full backups are rotated; leave out --service", param_hint="--keep")
    lower_process_priority()
    files = run_async_or_exit_on_error(
        create_backup_and_delete_oldest(find_data_folder(), to, keep, encrypt_to or ())
        if keep
        else create_backup(
            find_data_folder(), to, tuple(service or SERVICES), encrypt_to or (), uses_day_files=not service
        ),
        "Backing up",
    )
    print_result([str(f) for f in files], as_json, "\n".join)


@app.command()
@_report_interruption()
@track_progress("Loading Reglament")
def restore(
    source: Annotated[Path, typer.Argument(help="Folder written by `reglament backup`.")],
    service: Annotated[Service | None, typer.Option(metavar="SERVICE", help="Restore only this service.")] = None,
    key: Annotated[Path | None, typer.Option(metavar="FILE", help="Secret key of an encrypted backup.")] = None,
    check: Annotated[
        bool, typer.Option("--check", help="Only prove that the backup restores, in a temporary folder.")
    ] = False,
    keys_only: Annotated[
        bool, typer.Option("--keys-only", help="Only create the home folder with the keys. Docker needs this first.")
    ] = False,
    skip_damaged: Annotated[
        bool, typer.Option("--skip-damaged-documents", help="Leave out the documents whose file is missing or damaged.")
    ] = False,
    as_copy: Annotated[
        bool, typer.Option("--as-copy", help="Make a copy for trials, which never sends anything and is marked.")
    ] = False,
    confirm_age: Annotated[
        int, typer.Option(metavar="DAYS", min=0, help="Restore a backup of this age, though it may undo erasures.")
    ] = 0,
    as_json: JsonOutputOption = False,
) -> None:
    """Restore a full backup into a new REGLAMENT_HOME, or restore one service of a stopped installation."""
    from reglament.storage import restore as restoring

    if check and service:
        raise typer.BadParameter("only a full backup can be checked; leave out --service", param_hint="--check")
    if keys_only and (check or service):
        raise typer.BadParameter("leave out --check and --service", param_hint="--keys-only")
    if skip_damaged and check:
        raise typer.BadParameter("a check skips nothing; leave out --check", param_hint="--skip-damaged-documents")
    if as_copy and (check or service):
        raise typer.BadParameter("leave out --check and --service", param_hint="--as-copy")
    if keys_only:
        return _restore_keys(
            partial(
                restoring.restore_keys, folder=source, key_file=key, confirmed_age_days=confirm_age, as_copy=as_copy
            ),
            as_json,
        )
    if check:
        return _check_backup(source, key, as_json)
    if service is None:
        restore_all = restoring.restore_full_backup(
            find_data_folder(),
            source,
            key,
            skips_damaged_documents=skip_damaged,
            confirmed_age_days=confirm_age,
            as_copy=as_copy,
        )
        return _report_restored(run_async_or_exit_on_error(restore_all, "Restoring"), as_json)
    missing = run_async_or_exit_on_error(
        restoring.restore_service(find_data_folder(), source, service, key, skips_damaged_documents=skip_damaged),
        "Restoring",
    )
    result = {"restored": service, "missing": missing}
    return print_result(
        result, as_json, lambda t: f"restored {t['restored']}" + (MISSING_EVENTS_WARNING.format(**t) if missing else "")
    )


@app.command("confirm-restore")
@track_progress("Loading Reglament")
def confirm_restore(as_json: JsonOutputOption = False) -> None:
    """Confirm that this restored installation replaces its original. It then sends e-mail, SMS and agencies' events."""
    from reglament.storage import restore as restoring

    was_held = run_async_or_exit_on_error(restoring.confirm_restore(find_data_folder()), "Confirming")
    outcome = "This installation now sends what has waited." if was_held else "This installation holds nothing back."
    print_result({"was_held": was_held}, as_json, lambda _: outcome)


@app.command("prepare-upgrade")
@_report_interruption()
@track_progress("Loading Reglament")
def prepare_upgrade(
    discard: Annotated[bool, typer.Option("--discard", help="Only delete what was prepared.")] = False,
    as_json: JsonOutputOption = False,
) -> None:
    """Build this release's read models while the earlier release serves, so that the upgrade's stop is short."""
    from reglament.embedded import upgrade
    from shared.kernel.runtime.niceness import lower_process_priority

    lower_process_priority()
    report = run_async_or_exit_on_error(upgrade.prepare_upgrade(find_data_folder(), discard=discard), "Connecting")
    print_result(report, as_json, lambda t: "Nothing is prepared now." if discard else upgrade.format_report(t))


def _report_restored(restored: RestoredInstallation, as_json: bool) -> None:
    from reglament.storage.restoration import ADVICE_BY_STATE

    print_result(restored.databases, as_json, lambda t: "\n".join(f"restored {name}" for name in t))
    if restored.state != "copy":
        typer.echo(LOST_WORK_ADVICE.format(taken_at=restored.taken_at), err=True)
    typer.echo(ADVICE_BY_STATE[restored.state], err=True)


def _restore_keys(restore_keys: Callable[[Path], None], as_json: bool) -> None:
    async def restore_into_home() -> Path:
        restore_keys(home := find_data_folder())
        return home

    home = run_async_or_exit_on_error(restore_into_home(), "Restoring the keys")
    print_result({"home": str(home)}, as_json, lambda t: KEYS_RESTORED_ADVICE.format(**t))


def _check_backup(source: Path, key: Path | None, as_json: bool) -> None:
    from reglament.embedded.backup_check import check_backup

    report = run_async_or_exit_on_error(check_backup(source, key), "Restoring into a temporary folder")
    print_result(report, as_json, _format_backup_check)
    if not report["clean"]:
        raise typer.Exit(EXIT_CHECK_FAILED)


def _format_backup_check(report: dict[str, Any]) -> str:
    lines = ["{service}  {check}  {subject}  {what}".format(**difference) for difference in report["differences"]]
    result = f"restores, but its data has {len(lines)} problems" if lines else "restores, and its data is intact"
    events = ", ".join(f"{count} of {service}" for service, count in report["events"].items())
    return "\n".join([*lines, f"{report['backup']}, taken at {report['taken_at']}, {result}.", f"Events: {events}"])
