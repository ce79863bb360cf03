"""Build the Java command line for Kafka's programs, tuned for low memory use and a fast start."""

from hashlib import sha256
from pathlib import Path

from deploy.kafka.jars import KAFKA_DEPLOY_DIR, find_java, get_jars_dir, get_kafka_cache_dir

_JVM_OPTIONS = ["-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"]
_JVM_OPTIONS += [
    "-Xlog:disable",
    "-Xlog:all=error:stderr",
    f"-Dlog4j2.configurationFile={KAFKA_DEPLOY_DIR / 'log4j2.properties'}",
]


def get_jvm_class_data_archive_path() -> Path:
    """Return the path of the JVM's class-data archive.

    It depends on the JVM, the exact jars and their folder, so each machine builds its own. It is always in the cache,
    because the folder of a bundle's jars is read-only.
    """
    cache, jars = get_kafka_cache_dir(), get_jars_dir()
    return cache / ("broker.jsa" if jars == cache else f"broker-{sha256(bytes(jars)).hexdigest()[:12]}.jsa")


def build_java_command(main_class: str, *arguments: str, options: tuple[str, ...] = ()) -> list[str]:
    """Return the command line that runs a Java class.

    The jars are sorted, because the JVM's class-data archive works only with one exact class path.
    """
    jars = ":".join(map(str, sorted(get_jars_dir().glob("*.jar"))))
    archived = (
        [f"-XX:SharedArchiveFile={get_jvm_class_data_archive_path()}"]
        if get_jvm_class_data_archive_path().exists()
        else []
    )
    return [find_java(), *_JVM_OPTIONS, *archived, *options, "-cp", jars, main_class, *arguments]
