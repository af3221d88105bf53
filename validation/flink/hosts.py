# SPDX-License-Identifier: GPL-3.0-or-later
"""Two hosts in network namespaces that have no other link, one of which can vanish. Needs root."""
from __future__ import annotations

import contextlib
import ctypes
import os
import pathlib
from collections.abc import Iterator

import install
from services import LOCAL

NEAR, FAR, FAR_MAC = '10.77.0.1', '10.77.0.2', '02:00:00:00:00:02'
CLONE_NEWNET = 0x40000000


def ip(words: str) -> None:
    install.call('ip', *words.split())


def enter(namespace: str, sysctls: dict[str, int]) -> None:
    """Moves this thread and its later children into a namespace, and sets sysctls there."""
    with open(f'/run/netns/{namespace}', 'rb') as handle:
        if ctypes.CDLL(None, use_errno=True).setns(handle.fileno(), CLONE_NEWNET):
            raise OSError(ctypes.get_errno(), f'cannot enter the namespace {namespace}')
    for name, value in sysctls.items():
        pathlib.Path('/proc/sys/net/ipv4', name).write_text(str(value), encoding='ascii')


class FarHost:
    """The host that vanishes. Commands that start with `wrapper` run on it."""

    def __init__(self, namespace: str) -> None:
        self.namespace = namespace
        self.wrapper = ['ip', 'netns', 'exec', namespace]

    def vanish(self) -> None:
        """Without its address, the host drops packets and sends no error. The link stays up."""
        ip(f'-n {self.namespace} address flush dev far')


@contextlib.contextmanager
def two_hosts(tcp_retries: int) -> Iterator[FarHost]:
    """Moves the caller to the near host for good, so call it in a process of its own."""
    near, far = (f'recoup-{os.getpid()}-{side}' for side in ('near', 'far'))
    with contextlib.ExitStack() as stack:
        for namespace in (near, far):
            ip(f'netns add {namespace}')
            stack.callback(ip, f'netns delete {namespace}')
        ip(f'-n {near} link add near type veth peer name far address {FAR_MAC} netns {far}')
        for namespace, device, address in ((far, 'far', FAR), (near, 'near', NEAR)):
            enter(namespace, {f'conf/{device}/route_localnet': 1, 'tcp_retries2': tcp_retries})
            for words in (f'address add {address}/30 dev {device}', f'link set {device} up',
                          'link set lo up'):
                ip(words)
        # The far host reaches the near one as 127.0.0.1, so that all servers keep their address.
        ip(f'-n {far} address flush dev lo')
        ip(f'-n {far} route add {LOCAL} via {NEAR}')
        # A failed ARP request would report the host as unreachable.
        ip(f'neighbour replace {FAR} lladdr {FAR_MAC} dev near nud permanent')
        yield FarHost(far)
