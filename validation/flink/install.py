# SPDX-License-Identifier: GPL-3.0-or-later
"""Installs Flink and its services below build/flink. Each part is installed on first use."""
import functools
import pathlib
import shutil
import subprocess
import sys
from collections.abc import Callable

HERE = pathlib.Path(__file__).resolve().parent
BUILD = HERE.parents[1] / 'build' / 'flink'
HADOOP = '3.4.1'
# The release whose SQL gateway is used for one that the Maven repository lacks.
GATEWAYS = {'1.20.5': '1.20.3'}
# The connectors for each major version of Flink.
PAIMON = {'1': 'paimon-flink-1.20:1.3.1', '2': 'paimon-flink-2.2:2.0.0'}
ICEBERG = {'1': 'iceberg-flink-runtime-1.20:1.10.1', '2': 'iceberg-flink-runtime-2.1:1.11.0'}
DEPENDENCY_PLUGIN = 'org.apache.maven.plugins:maven-dependency-plugin:3.6.1'


def call(program: str, *arguments: object) -> None:
    """Runs a tool and shows its output only if it fails."""
    if shutil.which(program) is None:
        raise RuntimeError(f'{program} is not installed; see validation/flink/README.md')
    done = subprocess.run([program, *map(str, arguments)], check=False, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    if done.returncode:
        raise RuntimeError(f'{program} failed with exit code {done.returncode}:\n{done.stdout}')


def once(folder: pathlib.Path, install: Callable[[pathlib.Path], None]) -> pathlib.Path:
    """Fills a folder, unless an earlier installation completed."""
    marker = folder.with_name(f'{folder.name}.installed')
    if not (marker.exists() and folder.exists()):
        print(f'Installing {folder}', file=sys.stderr)
        shutil.rmtree(folder, ignore_errors=True)
        install(folder)
        marker.touch()
    return folder


def copy_jars(folder: pathlib.Path, *artifacts: str) -> None:
    for artifact in artifacts:
        call('mvn', '-q', '-B', f'{DEPENDENCY_PLUGIN}:copy', f'-Dartifact={artifact}',
             f'-DoutputDirectory={folder}')


def server(name: str) -> pathlib.Path:
    """The executable kube-apiserver, etcd or minio."""
    return once(BUILD / 'servers', lambda folder: call(
        'micromamba', 'create', '-y', '-p', folder, '-c', 'conda-forge', 'kubernetes-server',
        'etcd', 'minio-server')) / 'bin' / name


def tpch_generator() -> pathlib.Path:
    return once(BUILD / 'tpchgen', lambda folder: call(
        sys.executable, '-m', 'pip', 'install', '--no-deps', '--target', folder,
        'tpchgen-cli==4.0.0')) / 'bin' / 'tpchgen-cli'


def duckdb() -> pathlib.Path:
    """The Python packages that generate TPC-DS."""
    return once(BUILD / 'duckdb', lambda folder: call(
        sys.executable, '-m', 'pip', 'install', '--no-deps', '--target', folder, 'duckdb==2.0.0',
        'duckdb-extension-tpcds==2.0.0'))


def hdfs_servers() -> pathlib.Path:
    return once(BUILD / 'hdfs-servers', lambda folder: call(
        'mvn', '-q', '-B', '-f', HERE / 'hdfs-pom.xml', f'-Dhadoop.version={HADOOP}',
        f'{DEPENDENCY_PLUGIN}:copy-dependencies', '-DincludeScope=runtime',
        f'-DoutputDirectory={folder}'))


def hdfs_client() -> pathlib.Path:
    return once(BUILD / 'hdfs-client', lambda folder: copy_jars(
        folder, f'org.apache.hadoop:hadoop-client-api:{HADOOP}',
        f'org.apache.hadoop:hadoop-client-runtime:{HADOOP}', 'commons-logging:commons-logging:1.2'))


class Flink:
    """One Flink release and the jobs compiled against it."""

    def __init__(self, version: str) -> None:
        self.version = version
        self.folder = BUILD / version

    @functools.cached_property
    def home(self) -> pathlib.Path:
        """The distribution. Apache's PyPI packages contain its bin/ and lib/.

        Their Python code never runs, so the wheels of an older Python will do."""
        return once(self.folder / 'distribution', lambda folder: call(
            sys.executable, '-m', 'pip', 'install', '--no-deps', '--no-compile', '--target', folder,
            '--python-version', '3.11', f'apache-flink=={self.version}',
            f'apache-flink-libraries=={self.version}')) / 'pyflink'

    @functools.cached_property
    def libraries(self) -> pathlib.Path:
        """The distribution's lib/ without its scripts."""
        return once(self.folder / 'libraries', lambda folder: call(
            sys.executable, '-m', 'pip', 'install', '--no-deps', '--no-compile', '--target', folder,
            '--python-version', '3.11', f'apache-flink-libraries=={self.version}')) / 'pyflink'

    @functools.cached_property
    def s3_plugins(self) -> pathlib.Path:
        return once(self.folder / 'plugins', lambda folder: copy_jars(
            folder / 's3', f'org.apache.flink:flink-s3-fs-hadoop:{self.version}'))

    @functools.cached_property
    def paimon(self) -> pathlib.Path:
        artifact = f'org.apache.paimon:{PAIMON[self.version.partition(".")[0]]}'
        return once(self.folder / 'paimon', lambda folder: copy_jars(folder, artifact))

    @functools.cached_property
    def iceberg(self) -> pathlib.Path:
        artifact = f'org.apache.iceberg:{ICEBERG[self.version.partition(".")[0]]}'
        return once(self.folder / 'iceberg', lambda folder: copy_jars(folder, artifact))

    @functools.cached_property
    def sql_gateway(self) -> pathlib.Path:
        """The SQL client needs it, and the PyPI packages do not contain it."""
        version = GATEWAYS.get(self.version, self.version)
        return once(self.folder / 'sql-gateway', lambda folder: copy_jars(
            folder, f'org.apache.flink:flink-sql-gateway:{version}'))

    @functools.cached_property
    def jar(self) -> pathlib.Path:
        """The jobs, compiled against the jars that will run them."""
        jar, classes = self.folder / 'scenario-job.jar', self.folder / 'classes'
        changed = max(path.stat().st_mtime for path in HERE.glob('src/**/*'))
        if not jar.exists() or jar.stat().st_mtime < changed:
            shutil.rmtree(classes, ignore_errors=True)
            call('javac', '--release', 17, '-proc:none', '-Xlint:all,-classfile,-path', '-Werror',
                 '-cp', f'{self.home}/lib/*', '-d', classes, *HERE.glob('src/**/*.java'))
            call('jar', '--create', '--file', jar, '-C', classes, '.',
                 '-C', HERE / 'src' / 'main' / 'resources', '.')
        return jar

    def class_data(self, role: str) -> pathlib.Path:
        """The class data sharing archive of a kind of process. It shortens the JVM's start."""
        return self.folder / f'{role}.jsa'
