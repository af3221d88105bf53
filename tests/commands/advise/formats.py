# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes a set of Flink options in each supported file format.

Each function takes the options and a Flink version, and returns a file name and its text.
"""
import json


def flat(options, indent=0, form='{}: {}'):
    return ''.join(' ' * indent + form.format(*pair) + '\n' for pair in options.items())


def quoted(options, indent):
    return flat(options, indent, '{}: "{}"')


def arguments(options, flag='-D'):
    return ' '.join(f'{flag}{key}={value.replace(" ", "")}' for key, value in options.items())


def manifest_head(version):
    return ('apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\n'
            f'metadata: {{name: etl}}\nspec:\n  flinkVersion: v{version.replace(".", "_")}\n')


def service(name, command, options, version):
    text = f'  {name}:\n    image: flink:{version}\n    command: {command}\n'
    text += '    restart: always\n'
    if options:
        text += '    environment:\n      FLINK_PROPERTIES: |\n' + flat(options, 8)
    return text


def pod(role, version, rest):
    return (f'---\napiVersion: v1\nkind: Pod\nmetadata: {{name: {role}}}\nspec:\n  containers:\n'
            f'    - name: {role}\n      image: flink:{version}\n      args: [{role}]\n{rest}')


def config_yaml(options, _):
    return 'config.yaml', flat(options)


def nested_yaml(options, _):
    groups = {}
    for key, value in options.items():
        head, rest = key.split('.', 1)
        groups.setdefault(head, {})[rest] = value
    return 'config.yaml', ''.join(f'{head}:\n' + flat(group, 2) for head, group in groups.items())


def legacy_yaml(options, _):
    return 'flink-conf.yaml', flat(options)


def session(options, version):
    return 'flink.yaml', manifest_head(version) + '  flinkConfiguration:\n' + quoted(options, 4)


def application(options, version):
    name, text = session(options, version)
    return name, text + '  job:\n    upgradeMode: last-state\n    parallelism: 1\n'


def session_with_job(options, version):
    own = {key: value for key, value in options.items() if 'parallelism' in key or 'sched' in key}
    name, text = session({key: options[key] for key in options if key not in own}, version)
    return name, (text + '---\napiVersion: flink.apache.org/v1beta1\nkind: FlinkSessionJob\nspec:\n'
                  '  deploymentName: etl\n  flinkConfiguration:\n' + quoted(own, 4))


def flow_manifest(options, version):
    items = ', '.join(f'{key}: "{value}"' for key, value in options.items())
    return 'flink.yaml', manifest_head(version) + f'  flinkConfiguration: {{{items}}}\n'


def bare_manifest(_, version):
    return 'flink.yaml', manifest_head(version)


def json_manifest(options, version):
    spec = {'flinkVersion': 'v' + version.replace('.', '_'), 'flinkConfiguration': options}
    return 'flink.json', json.dumps({'apiVersion': 'flink.apache.org/v1beta1',
                                     'kind': 'FlinkDeployment', 'spec': spec}, indent=2) + '\n'


def config_map(options, _):
    return 'map.yaml', ('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: conf}\ndata:\n'
                        '  config.yaml: |\n' + flat(options, 4))


def mounted_config_map(options, version):
    name, text = config_map(options, version)
    mount = ('      env: [{name: FLINK_PROPERTIES, value: "rest.port: 8081"}]\n'
             '      volumeMounts: [{name: conf, mountPath: /opt/flink/conf}]\n'
             '  volumes: [{name: conf, configMap: {name: conf}}]\n')
    return name, text + pod('jobmanager', version, mount) + pod('taskmanager', version, mount)


def pods(options, version):
    env = '      env:\n        - name: FLINK_PROPERTIES\n          value: |\n' + flat(options, 12)
    return 'pods.yaml', pod('jobmanager', version, env) + pod('taskmanager', version, env)


def compose(options, version):
    return 'compose.yaml', ('services:\n' + service('boss', 'jobmanager', options, version) +
                            service('crew', 'taskmanager', options, version) +
                            service('cli', 'bin/sql-client.sh', {'rest.port': '8081'}, version))


def compose_without_worker_options(options, version):
    return 'compose.yaml', ('services:\n' + service('boss', 'jobmanager', options, version) +
                            service('crew', 'taskmanager', {}, version))


def compose_arguments(options, version):
    return 'compose.yaml', 'services:\n' + ''.join(
        service(role, f'{role} {arguments(options, "-D ")}', {}, version)
        for role in ('jobmanager', 'taskmanager'))


def helm_values(options, _):
    return 'values.yaml', 'replicaCount: 1\nflink:\n  image: x\n  conf:\n' + quoted(options, 4)


def argo_application(options, _):
    return 'argo.yaml', ('apiVersion: argoproj.io/v1alpha1\nkind: Application\nspec:\n  helm:\n'
                         '    values: |\n      image: x\n      conf:\n' + quoted(options, 8))


def kustomize_patch(options, _):
    return 'patch.yaml', flat(options, 0,
                              '- {{op: add, path: /spec/flinkConfiguration/{}, value: "{}"}}')


def terraform(options, _):
    return 'main.tf', 'locals {\n  flink = {\n' + flat(options, 4, '"{}" = "{}"') + '  }\n}\n'


def yarn_command(options, _):
    return 'submit.sh', f'flink run-application -t yarn-application {arguments(options)} a.jar\n'


def properties(options, _):
    return 'flink.properties', flat(options, 0, '{}={}')


def env_file(options, _):
    return 'flink.env', 'TAG=1\nFLINK_PROPERTIES="\n' + flat(options) + '"\n'


def rest_response(options, _):
    return 'config.json', json.dumps([{'key': k, 'value': v} for k, v in options.items()])


ALL = [config_yaml, session, compose, json_manifest, yarn_command, mounted_config_map,
       flow_manifest, bare_manifest, nested_yaml, legacy_yaml, application, session_with_job,
       config_map, pods, compose_without_worker_options, compose_arguments, helm_values,
       argo_application, kustomize_patch, terraform, properties, env_file, rest_response]
