# SPDX-License-Identifier: GPL-3.0-or-later
"""The jars of the connectors, and the servers that they use. Each starts on first use."""
import functools
import importlib
import os
import pathlib
import shutil
import socket
import subprocess
import sys
import types

import install
from services import JVM_OPTIONS, LOCAL, Services, answers, free_port

FLINK, HIVE = 'org.apache.flink:flink-', 'org.apache.hive:hive-'
POSTGRES_DRIVER = 'org.postgresql:postgresql:42.7.4'
# A connector's name ends with Flink's major version. A plus adds an artifact's dependencies.
JARS = {
    'hive-1': [f'{FLINK}connector-hive_2.12:1.20.1', f'{HIVE}exec:2.3.10',
               'org.apache.thrift:libfb303:0.9.3', 'org.antlr:antlr-runtime:3.5.2'],
    'metastore': [f'{HIVE}metastore:2.3.10', 'org.apache.derby:derby:10.14.2.0',
                  'org.datanucleus:datanucleus-core:4.1.17',
                  'org.datanucleus:datanucleus-api-jdo:4.2.4',
                  'org.datanucleus:datanucleus-rdbms:4.1.19', '+org.datanucleus:javax.jdo:3.2.0-m3',
                  'com.jolbox:bonecp:0.8.0.RELEASE', 'com.zaxxer:HikariCP:2.5.1',
                  '+commons-dbcp:commons-dbcp:1.4'],
    'jdbc-1': [f'{FLINK}connector-jdbc:3.3.0-1.20', POSTGRES_DRIVER],
    'jdbc-2': [f'+{FLINK}connector-jdbc-core:4.1.0-2.2',
               f'{FLINK}connector-jdbc-postgres:4.1.0-2.2', POSTGRES_DRIVER],
    'kafka-1': [f'+{FLINK}connector-kafka:3.4.0-1.20'],
    'kafka-2': [f'{FLINK}sql-connector-kafka:5.0.0-2.2'],
    'broker': ['+org.apache.kafka:kafka_2.13:4.0.1'],
}
NO_DEPENDENCIES = ('<exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId>'
                   '</exclusion></exclusions>')
ROWS = 2000  # as in programs.write_numbers
PARTITIONS = 4
BROKER_SETTINGS = f"""process.roles=broker,controller
node.id=1
controller.listener.names=CONTROLLER
num.partitions={PARTITIONS}
log.cleaner.enable=false
offsets.topic.replication.factor=1
offsets.topic.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
transaction.state.log.num.partitions=1
transaction.max.timeout.ms=3600000
broker.session.timeout.ms=120000
initial.broker.registration.timeout.ms=300000
"""
BROKER_CLUSTER_ID = 'cmVjb3VwLWNvbm5lY3Rvcg'  # any 16 bytes in Base64
METASTORE_SETTINGS = {'hive.metastore.schema.verification': 'false',
                      'hive.metastore.try.direct.sql': 'false',
                      'hive.async.log.enabled': 'false',
                      'hive.warehouse.subdir.inherit.perms': 'false',
                      'datanucleus.schema.autoCreateAll': 'true'}


def dependency(artifact: str) -> str:
    group, name, version = artifact.lstrip('+').split(':')
    exclusions = '' if artifact.startswith('+') else NO_DEPENDENCIES
    return (f'<dependency><groupId>{group}</groupId><artifactId>{name}</artifactId>'
            f'<version>{version}</version>{exclusions}</dependency>')


def jars(name: str) -> pathlib.Path:
    def copy(folder: pathlib.Path) -> None:
        folder.mkdir(parents=True)
        (folder / 'pom.xml').write_text(
            '<project><modelVersion>4.0.0</modelVersion><groupId>recoup</groupId>'
            f'<artifactId>{name}</artifactId><version>1</version><packaging>pom</packaging>'
            f'<dependencies>{"".join(map(dependency, JARS[name]))}</dependencies></project>')
        install.call('mvn', '-q', '-B', '-f', folder / 'pom.xml', '-DincludeScope=runtime',
                     f'-DoutputDirectory={folder}',
                     f'{install.DEPENDENCY_PLUGIN}:copy-dependencies')

    if name not in JARS:
        raise RuntimeError(f'{name.partition("-")[0]} has no connector for this version of Flink')
    return install.once(install.BUILD / 'jars' / name, copy)


@functools.cache
def kafka_client() -> types.ModuleType:
    packages = install.once(install.BUILD / 'kafka-client', lambda folder: install.call(
        sys.executable, '-m', 'pip', 'install', '--no-deps', '--target', folder,
        'confluent-kafka==2.16.2'))
    sys.path.append(str(packages))
    return importlib.import_module('confluent_kafka')


def psql(port: int, statement: str) -> str:
    done = subprocess.run(['psql', '-XAtq', f'-h{LOCAL}', f'-p{port}', '-Uflink', 'postgres', '-c',
                           statement], text=True, capture_output=True, timeout=60, check=False)
    if done.returncode:
        raise ConnectionError(done.stderr.strip())
    return done.stdout


class Servers(Services):
    """PostgreSQL and Kafka start with the table or topic `numbers`."""

    @functools.cached_property
    def postgres_port(self) -> int:
        if shutil.which('pg_config') is None:
            raise RuntimeError('PostgreSQL is not installed, and the JDBC programs need it')
        programs = subprocess.check_output(['pg_config', '--bindir'], text=True).strip()
        port, data = free_port(), self.folder / 'postgres'
        data.mkdir()
        launcher = ['env']
        if os.geteuid() == 0:  # PostgreSQL does not run as root
            launcher = ['setpriv', '--reuid=nobody', '--regid=nogroup', '--clear-groups']
            self.folder.chmod(0o711)
            shutil.chown(data, 'nobody')
        install.call(*launcher, f'{programs}/initdb', '-N', '-A', 'trust', '-U', 'flink', data)
        self.start('postgres', *launcher, f'{programs}/postgres', '-D', data, '-h', LOCAL,
                   '-p', port, '-k', '', '-F')
        self.await_ready('PostgreSQL', lambda: bool(psql(port, 'SELECT 1')))
        psql(port, f'CREATE TABLE numbers AS SELECT generate_series(0, {ROWS - 1})::bigint n')
        return port

    @functools.cached_property
    def broker(self) -> str:
        """The address of Kafka."""
        port, controller = free_port(), f'{LOCAL}:{free_port()}'
        settings = self.write(
            'broker.properties', f'{BROKER_SETTINGS}log.dirs={self.folder / "broker"}\n'
            f'controller.quorum.voters=1@{controller}\n'
            f'listeners=PLAINTEXT://{LOCAL}:{port},CONTROLLER://{controller}\n')
        java = ('java', *JVM_OPTIONS, '-Xmx400m', '-cp', f'{jars("broker")}/*')
        install.call(*java, 'kafka.tools.StorageTool', 'format', '-c', settings,
                     '-t', BROKER_CLUSTER_ID)
        self.start('broker', *java, 'kafka.Kafka', settings)
        self.await_ready('Kafka', lambda: answers(port))
        producer = kafka_client().Producer({'bootstrap.servers': f'{LOCAL}:{port}'})
        for number in range(ROWS):
            producer.produce('numbers', str(number), partition=number % PARTITIONS)
        if producer.flush(120):
            raise RuntimeError(f'Kafka did not accept the input; see the logs in {self.folder}')
        return f'{LOCAL}:{port}'

    def committed_rows(self, topic: str) -> str:
        kafka = kafka_client()
        consumer = kafka.Consumer({'bootstrap.servers': self.broker, 'group.id': 'rows',
                                   'enable.partition.eof': True, 'enable.auto.commit': False,
                                   'isolation.level': 'read_committed'})
        consumer.assign([kafka.TopicPartition(topic, number, kafka.OFFSET_BEGINNING)
                         for number in range(PARTITIONS)])
        rows, ends = [], 0
        while ends < PARTITIONS and (message := consumer.poll(20)) is not None:
            if message.error():
                ends += 1
            else:
                rows.append(message.value().decode().strip() + '\n')
        consumer.close()
        return ''.join(rows)

    @functools.cached_property
    def metastore(self) -> pathlib.Path:
        """The folder with the hive-site.xml of Hive's metastore."""
        folders = (self.flink.home / 'lib', jars('hive-1'), jars('metastore'),
                   install.hdfs_client())
        if [name for _, name in socket.if_nameindex()] != ['lo']:
            raise RuntimeError("Hive's metastore listens on every address; repeat the command in a "
                               'network namespace that has only the loopback interface')
        port = free_port()
        settings = METASTORE_SETTINGS | {
            'hive.metastore.uris': f'thrift://{LOCAL}:{port}',
            'hive.metastore.warehouse.dir': f'file://{self.folder}/warehouse'}
        properties = ''.join(f'<property><name>{name}</name><value>{value}</value></property>'
                             for name, value in settings.items())
        self.write('hive-site.xml', f'<configuration>{properties}</configuration>')
        self.start('metastore', 'java', *JVM_OPTIONS, '-Xmx400m', '-Dderby.system.durability=test',
                   '-Djava.io.tmpdir=.', '-cp', ':'.join(['.', *(f'{one}/*' for one in folders)]),
                   'org.apache.hadoop.hive.metastore.HiveMetaStore', '-p', port)
        self.await_ready("Hive's metastore", lambda: answers(port))
        return self.folder

    def resolve(self, text: str) -> str:
        """Starts the servers that a program uses, and fills in their addresses."""
        if '${postgres}' in text:
            text = text.replace('${postgres}', f'{LOCAL}:{self.postgres_port}')
        if '${broker}' in text:
            text = text.replace('${broker}', self.broker)
        if '${hdfs}' in text:
            root = self.hdfs['high-availability.storageDir'].removesuffix('/ha')
            text = text.replace('${hdfs}', root)
        if '${metastore}' in text:
            text = text.replace('${metastore}', str(self.metastore))
        return text
