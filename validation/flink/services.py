# SPDX-License-Identifier: GPL-3.0-or-later
"""ZooKeeper, HDFS, MinIO and kube-apiserver on 127.0.0.1. Each starts on first use."""
import functools
import json
import os
import pathlib
import secrets
import socket
import ssl
import subprocess
import time
import urllib.request
from collections.abc import Callable
from typing import Any

import install

LOCAL = '127.0.0.1'
START_LIMIT_S = 180
JVM_OPTIONS = ('-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:+UnlockDiagnosticVMOptions',
               '-XX:-BytecodeVerificationRemote', '-Djava.net.preferIPv4Stack=true')
BUCKET = 'flink'


def free_port() -> int:
    with socket.socket() as taken:
        taken.bind((LOCAL, 0))
        return int(taken.getsockname()[1])


def answers(port: int) -> bool:
    with socket.socket() as asked:
        asked.settimeout(0.5)
        return asked.connect_ex((LOCAL, port)) == 0


def fetch(request: str | urllib.request.Request, context: ssl.SSLContext | None = None) -> bytes:
    """Reads from a local server, ignoring any configured proxy."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}),
                                         urllib.request.HTTPSHandler(context=context))
    with opener.open(request, timeout=5) as response:
        return bytes(response.read())


def environment(home: pathlib.Path) -> dict[str, str]:
    """An environment in which no client finds the user's clusters or cloud credentials."""
    return {'PATH': os.environ['PATH'], 'HOME': str(home), 'AWS_EC2_METADATA_DISABLED': 'true'}


class Services:
    """The servers that consecutive clusters share. Properties return Flink's options for them."""

    def __init__(self, flink: install.Flink, folder: pathlib.Path) -> None:
        self.flink, self.folder = flink, folder
        self.running: dict[str, subprocess.Popen[bytes]] = {}

    def start(self, name: str, *command: object, **variables: str) -> None:
        with (self.folder / f'{name}.log').open('ab') as log:
            self.running[name] = subprocess.Popen(
                list(map(str, command)), stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                cwd=self.folder, env=environment(self.folder) | variables)

    def stop(self, name: str) -> None:
        process = self.running.pop(name)
        process.kill()
        process.wait()

    def close(self) -> None:
        for name in reversed(list(self.running)):
            self.stop(name)

    def await_ready(self, name: str, ready: Callable[[], bool]) -> None:
        limit, reason = time.monotonic() + START_LIMIT_S, 'not ready'
        while time.monotonic() < limit and all(one.poll() is None for one in self.running.values()):
            try:
                if ready():
                    return
            except OSError as error:
                reason = str(error)
            time.sleep(0.2)
        raise RuntimeError(f'{name} did not start ({reason}); see the logs in {self.folder}')

    def write(self, name: str, text: str) -> pathlib.Path:
        path = self.folder / name
        path.write_text(text, encoding='utf-8')
        return path

    @functools.cached_property
    def zookeeper_port(self) -> int:
        return free_port()

    def zookeeper(self) -> dict[str, str]:
        """Starts the ZooKeeper that ships with Flink, also after an experiment has stopped it."""
        if 'zookeeper' not in self.running:
            settings = self.write(
                'zoo.cfg', f'tickTime=2000\ndataDir={self.folder}/zookeeper\nmaxClientCnxns=0\n'
                f'clientPort={self.zookeeper_port}\nclientPortAddress={LOCAL}\n'
                'admin.enableServer=false\n')
            self.start('zookeeper', 'java', *JVM_OPTIONS, '-Xmx128m', '-cp',
                       f'{self.flink.home}/lib/*',
                       'org.apache.flink.runtime.zookeeper.FlinkZooKeeperQuorumPeer',
                       '--zkConfigFile', settings, '--peerId', 1)
            self.await_ready('ZooKeeper', lambda: answers(self.zookeeper_port))
        return {'high-availability.zookeeper.quorum': f'{LOCAL}:{self.zookeeper_port}'}

    @functools.cached_property
    def kubernetes(self) -> dict[str, str]:
        etcd, peer = (f'http://{LOCAL}:{free_port()}' for _ in range(2))
        self.start('etcd', install.server('etcd'), f'--listen-client-urls={etcd}',
                   f'--advertise-client-urls={etcd}', f'--listen-peer-urls={peer}',
                   f'--initial-advertise-peer-urls={peer}', f'--initial-cluster=default={peer}')
        port, token, key = free_port(), secrets.token_hex(), self.folder / 'accounts.key'
        url, certificate = f'https://{LOCAL}:{port}', str(self.folder / 'apiserver.crt')
        install.call('openssl', 'genrsa', '-out', key, 2048)
        flags = {'etcd-servers': etcd, 'bind-address': LOCAL, 'advertise-address': LOCAL,
                 'secure-port': port, 'cert-dir': self.folder, 'service-account-issuer': url,
                 'service-account-key-file': key, 'service-account-signing-key-file': key,
                 'token-auth-file': self.write('tokens.csv', f'{token},flink,flink\n'),
                 'endpoint-reconciler-type': 'none',  # it rejects a loopback address
                 'feature-gates': 'WatchList=false'}  # etcd 3.4 does not support it
        self.start('kube-apiserver', install.server('kube-apiserver'),
                   *(f'--{flag}={value}' for flag, value in flags.items()))
        probe = urllib.request.Request(f'{url}/api/v1/namespaces/default',
                                       headers={'Authorization': f'Bearer {token}'})
        self.await_ready('kube-apiserver', lambda: bool(
            fetch(probe, ssl.create_default_context(cafile=certificate))))
        parts = {'cluster': {'server': url, 'certificate-authority': certificate},
                 'user': {'token': token}, 'context': {'cluster': 'local', 'user': 'local'}}
        config: dict[str, Any] = {
            'apiVersion': 'v1', 'kind': 'Config', 'current-context': 'local',
            **{f'{kind}s': [{'name': 'local', kind: part}] for kind, part in parts.items()}}
        return {'kubernetes.config.file': str(self.write('kubeconfig', json.dumps(config)))}

    @functools.cached_property
    def s3(self) -> dict[str, str]:
        address, password = f'{LOCAL}:{free_port()}', secrets.token_hex(16)
        (self.folder / 'minio' / BUCKET).mkdir(parents=True)
        self.start('minio', install.server('minio'), 'server', f'--address={address}', 'minio',
                   MINIO_ROOT_USER='flink', MINIO_ROOT_PASSWORD=password, MINIO_UPDATE='off',
                   MINIO_CALLHOME_ENABLE='off', MINIO_BROWSER='off')
        self.await_ready('MinIO', lambda: fetch(f'http://{address}/minio/health/cluster') == b'')
        return {'high-availability.storageDir': f's3://{BUCKET}/ha',
                's3.endpoint': f'http://{address}', 's3.endpoint.region': 'us-east-1',
                's3.path.style.access': 'true', 's3.access-key': 'flink', 's3.secret-key': password,
                'fs.s3a.aws.credentials.provider':
                    'org.apache.hadoop.fs.s3a.SimpleAWSCredentialsProvider'}

    @functools.cached_property
    def hdfs(self) -> dict[str, str]:
        """A NameNode and one DataNode."""
        url = f'hdfs://{LOCAL}:{free_port()}'
        # The servers require these folders, and the Maven jars do not contain them.
        for application in ('hdfs', 'datanode', 'static'):
            (self.folder / 'webapps' / application).mkdir(parents=True)
        settings = {'fs.defaultFS': url, 'hadoop.tmp.dir': self.folder / 'hdfs',
                    'dfs.namenode.http-address': self.namenode_web,
                    'dfs.datanode.hostname': LOCAL,
                    **{f'dfs.datanode.{kind}address': f'{LOCAL}:0'
                       for kind in ('', 'ipc.', 'http.')}}
        properties = ''.join(f'<property><name>{name}</name><value>{value}</value></property>'
                             for name, value in settings.items())
        self.write('hdfs-site.xml', f'<configuration>{properties}</configuration>')
        self.write('core-site.xml', '<configuration/>')  # FsShell requires the file
        self.write('log4j.properties', 'log4j.rootLogger=WARN,console\n'
                   'log4j.appender.console=org.apache.log4j.ConsoleAppender\n'
                   'log4j.appender.console.layout=org.apache.log4j.SimpleLayout\n')
        namenode = self.hdfs_server('namenode.NameNode')
        install.call(*namenode, '-format', '-nonInteractive')
        self.start('namenode', *namenode)
        self.start_datanodes(1)
        return {'high-availability.storageDir': f'{url}/ha', 'flink.hadoop.dfs.replication': '1'}

    @functools.cached_property
    def namenode_web(self) -> str:
        return f'{LOCAL}:{free_port()}'

    def hdfs_server(self, main: str) -> tuple[str, ...]:
        return ('java', *JVM_OPTIONS, '-Xmx400m', '-cp',
                f'{self.folder}:{install.hdfs_servers()}/*',
                f'org.apache.hadoop.hdfs.server.{main}')

    def start_datanodes(self, count: int) -> None:
        """Adds DataNodes to the running NameNode until it has this many."""
        for name in (f'datanode-{number + 1}' for number in range(count)):
            if name not in self.running:
                self.start(name, *self.hdfs_server('datanode.DataNode'),
                           f'-Ddfs.datanode.data.dir={self.folder / name}')
        state = f'http://{self.namenode_web}/jmx?qry=Hadoop:service=NameNode,name=NameNodeInfo'
        self.await_ready('HDFS', lambda: count <= len([
            node for bean in json.loads(fetch(state))['beans']
            for node in json.loads(bean['LiveNodes']).values() if node['remaining'] > 0]))
