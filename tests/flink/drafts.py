# SPDX-License-Identifier: GPL-3.0-or-later
"""A job's scenario, configuration and script as data that a test can edit before it runs them."""

import copy
import json

from outputs import HEALTHY, SOURCE
from support import Case

LAUNCHER = {"jarURI": "local:///job.jar"}


class Draft:
    """The files of a job with the stages scan, write and commit."""

    def __init__(self, minutes=2, parallelism=4):
        def stage(name, width, duration, *inputs):
            spec = {"name": name, "parallelism": width, "duration": duration}
            return spec | ({"inputs": list(inputs)} if inputs else {})

        duration = {"uniform": {"from": f"{minutes} min", "to": f"{minutes + 1} min"}}
        self.scan = stage("scan", parallelism, duration)
        self.write = stage("write", parallelism, duration, "scan")
        self.commit = stage("commit", 1, "5 s", "write")
        self.scenario = {
            "version": 1,
            "name": "job",
            "cluster": {"workers": 2, "slots": 2, "restart": "30 s"},
            "job": {"fixed-parallelism": True, "stages": [self.scan, self.write, self.commit]},
            "faults": [{"at": "70%", "kill": "jobmanager"}],
        }
        self.options = {key: str(value) for key, value in HEALTHY.items()}
        self.script = SOURCE
        self.spec = None  # of a FlinkDeployment that holds the options
        self.services = None  # of a Compose file that holds them

    def copy(self):
        return copy.deepcopy(self)

    def operate(self, image="flink:1.20.6", **spec):
        """Moves the options into a FlinkDeployment."""
        del self.options["execution.target"]
        self.spec = {"image": image, "job": LAUNCHER} | spec
        return self

    def compose(self, jobmanager=None, taskmanager=None):
        """Moves the options into a Compose file."""
        del self.options["execution.target"]
        self.services = {
            name: {"image": "flink:1.20.6", "command": name, "restart": "always"} | (more or {})
            for name, more in (("jobmanager", jobmanager), ("taskmanager", taskmanager))
        }
        return self

    def configuration(self):
        lines = "".join(f"{key}: {value}\n" for key, value in self.options.items())
        if self.services is not None:
            services = copy.deepcopy(self.services)
            for service in services.values():
                service["environment"] = {"FLINK_PROPERTIES": lines + service.pop("options", "")}
            return json.dumps({"services": services}, indent=1)
        if self.spec is not None:
            manifest = {
                "apiVersion": "flink.apache.org/v1beta1",
                "kind": "FlinkDeployment",
                "metadata": {"name": "job"},
                "spec": self.spec | {"flinkConfiguration": self.options},
            }
            return json.dumps(manifest, indent=1)
        return lines


class DraftCase(Case):
    def save(self, draft, comment=""):
        scenario = draft.scenario | {"config-file": ["flink.yaml", "job.sql"]}
        self.user.write("job.yaml", json.dumps(scenario, indent=1) + f"\n{comment}\n")
        self.user.write("flink.yaml", draft.configuration())
        self.user.write("job.sql", draft.script)

    def command(self, draft, *arguments, name="run", comment=""):
        self.save(draft, comment)
        return self.user.run(name, "job.yaml", *arguments, codes=(0, 1, 2, 4))

    def code(self, draft, *arguments, **options):
        return self.command(draft, *arguments, **options).returncode

    def screen(self, draft, *arguments, **options):
        """All that a command prints, without its line breaks."""
        done = self.command(draft, *arguments, **options)
        return " ".join((done.stderr + done.stdout).split())

    def job(self, draft, *arguments, **options):
        """The results of one run."""
        done = self.command(draft, *arguments, "--format=json", **options)
        self.assertNotEqual(done.returncode, 2, done.stderr)
        return json.loads(done.stdout)["job"]

    def cause(self, draft, *arguments, **options):
        job = self.job(draft, *arguments, **options)
        return job["outcome"], (job["cause"] or {}).get("name")
