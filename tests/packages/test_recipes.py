#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The recipes for GitHub, GitLab, pre-commit, engines and containers work as they are written.

Each is read from where users find it, and its commands are run with an installed program and this
project in the place of the URL. tests/commands/sweep/ does the same for Kubernetes.
"""
import os
import re
import shlex
import shutil

from support import Skipped, copy_sources, expect, main, run


def section(build, title):
    """The code block below a heading of docs/ci.md."""
    text = (build.source / 'docs' / 'ci.md').read_text()
    found = re.search(r'^## %s\n.*?^```yaml\n(.*?)^```$' % re.escape(title), text,
                      re.MULTILINE | re.DOTALL)
    expect(found, 'docs/ci.md has no recipe "%s"' % title)
    return found.group(1)


class Job:
    """A folder with scenarios in cluster/, as a user's repository has, and recoup on the PATH."""

    def __init__(self, build, folder):
        self.build, self.folder = build, folder / 'repository'
        prefix = folder / 'prefix'
        run(['cmake', '--install', build.folder, '--prefix', prefix, '--component', 'program'])
        shutil.copytree(build.source / 'scenarios' / 'ideal', self.folder / 'cluster')
        run([prefix / 'bin' / 'recoup', 'bless', self.folder / 'cluster', '--runs', '200',
             '--why', 'First baseline.'])
        # Installing packages is the one thing that a test leaves out.
        (prefix / 'bin' / 'apt-get').write_text('#!/bin/sh\n')
        (prefix / 'bin' / 'apt-get').chmod(0o755)
        self.path = '%s:%s' % (prefix / 'bin', os.environ['PATH'])

    def shell(self, command, **extra):
        return run(['sh', '-ec', command], cwd=self.folder, extra={'PATH': self.path, **extra})


def github(job, _):
    uses = re.search(r'uses: OWNER/recoup@(\S+)', section(job.build, 'GitHub Actions'))
    expect(uses and uses.group(1) == 'main', 'the action is taken from a branch that exists')
    action = (job.build.source / 'action.yml').read_text()
    command = re.search(r"^ +run: '(.*)'$", action, re.MULTILINE).group(1)
    said = job.shell(command, GITHUB_ACTION_PATH=str(job.build.source), PATHS='cluster',
                     OPTIONS='-j 1', JUNIT='recoup-junit.xml', GITHUB_STEP_SUMMARY='summary.md')
    expect('7 passed, 0 failed' in said, said)
    said = job.shell(command + ' || true', GITHUB_ACTION_PATH=str(job.build.source),
                     PATHS='cluster', RUNS='201', OPTIONS='', JUNIT='recoup-junit.xml')
    expect('0 passed, 7 failed' in said, said)
    expect('7 passed' in (job.folder / 'summary.md').read_text(), 'the summary lacks the result')


def gitlab(job, folder):
    recipe = section(job.build, 'GitLab')
    commands = re.findall(r'^    - (.*)$', recipe, re.MULTILINE)
    expect(len(commands) == 3, 'commands of the recipe: %s' % commands)
    copy_sources(job.build.source, folder / 'project')
    git = ['git', '-C', folder / 'project', '-c', 'user.name=test', '-c', 'user.email=t@localhost']
    run(['git', 'init', '-q', folder / 'project'])
    run([*git, 'add', '-A'])
    run([*git, 'commit', '-q', '-m', 'the project'])
    script = '\n'.join(commands).replace('/opt/recoup', str(folder / 'opt'))
    said = job.shell(script, RECOUP_URL=(folder / 'project').as_uri())
    expect('7 passed, 0 failed' in said, said)
    expect((job.folder / 'recoup-junit.xml').exists(), 'no JUnit file')


def pre_commit(job, _):
    recipe = section(job.build, 'pre-commit')
    hook = (job.build.source / '.pre-commit-hooks.yaml').read_text()
    expect(re.search(r'rev: [0-9a-f]{40}$', recipe, re.MULTILINE), 'rev is not a commit')
    names = re.findall(r'^- id: (\S+)$', hook, re.MULTILINE)
    expect('{id: %s}' % names[0] in recipe, 'the recipe names another hook than there is')
    entry = re.search(r'^  entry: (.*)$', hook, re.MULTILINE).group(1)
    shutil.copy(job.build.source / 'docs' / 'examples' / 'orders.yaml', job.folder)
    job.shell(entry + ' orders.yaml')
    broken = 'version: 1\nname: broken\nabout: No stages.\njob:\n  stages: 3\n'
    (job.folder / 'broken.yaml').write_text(broken)
    run(['sh', '-c', entry + ' broken.yaml'], code=2, cwd=job.folder, extra={'PATH': job.path})


def embedding(job, folder):
    """The steps of recovery/docs/embedding.md behind the first, which installs and builds."""
    text = (job.build.source / 'recovery' / 'docs' / 'embedding.md').read_text()
    steps = re.search(r"^```sh\nscripts/run [^\n]*\n(.*?)^```$", text,
                      re.MULTILINE | re.DOTALL).group(1)
    expect(steps.count('\n') == 4, 'steps: %s' % steps)
    for written, meant in (('build/release', job.build.folder), ('/opt/recoup', folder / 'opt-lib'),
                           ('examples/', '%s/examples/' % job.build.source)):
        steps = steps.replace(written, str(meant))
    said = job.shell(steps + './master job 1')
    expect(said.endswith('the job has ended\n'), said)


def container(job, folder):
    """What the container file copies is all that there is in this root."""
    unpacked, root = folder / 'unpacked', folder / 'root'
    unpacked.mkdir()
    run(['tar', '-xzf', job.build.package('recoup-*.tar.gz'), '-C', unpacked,
         '--strip-components=1'])
    lines = [shlex.split(line) for line in
             (job.build.source / 'packaging' / 'Containerfile').read_text().splitlines()
             if line and not line.startswith('#')]
    expect(lines[0] == ['FROM', 'scratch'], 'the image holds something else, too')
    for word, *rest in lines:
        if word == 'COPY':
            target = root / rest[1].lstrip('/')
            target.parent.mkdir(parents=True, exist_ok=True)
            run(['cp', '-r', unpacked / rest[0], target])
    entry = re.search(r'"(.*)"', (job.build.source / 'packaging' / 'Containerfile')
                      .read_text().splitlines()[-1]).group(1)
    if os.geteuid() != 0:
        raise Skipped('only root may run a program in a root of its own')
    said = run(['chroot', root, entry, 'run', 'tpcds/q72-defaults'])
    expect('q72-defaults finished' in said, said)


def test(build, folder):
    job = Job(build, folder)
    for recipe in (github, gitlab, pre_commit, embedding, container):
        recipe(job, folder)
    return 'GitHub, GitLab, pre-commit, an engine, a container'


if __name__ == '__main__':
    main(test)
