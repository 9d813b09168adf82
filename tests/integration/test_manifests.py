# SPDX-License-Identifier: Apache-2.0
"""The Compose file and the Kubernetes manifests for several servers: their own tools accept them, and they agree
with the program. Nothing here needs a container daemon or a cluster."""
import json
import os
import pathlib
import re
import socket
import subprocess
import sys
import tempfile
import unittest

import pinned_tools
import server as support

ROOT = pathlib.Path(support.HERE).parents[1]
TOOLS = ROOT / "deps/deploy-tools/bin"
KUBERNETES_VERSIONS = ("1.30", "1.37")
SECRETS = {"POSTGRES_PASSWORD": "p@ss/word", "S3_SECRET_KEY": "secret"}


def run(*command, **variables):
    """Run a tool without the user's configuration, and with a daemon address that leads nowhere."""
    with tempfile.TemporaryDirectory() as home:
        environment = {"HOME": home, "DOCKER_HOST": f"unix://{home}/none", **variables}
        return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)


def compose_config(**variables):
    return run(TOOLS / "docker-compose", "--file", ROOT / "deploy/compose/compose.yaml", "--env-file", os.devnull,
               "config", "--format", "json", **variables)


def kustomize(folder):
    with socket.socket() as no_cluster:
        no_cluster.bind(("127.0.0.1", 0))
        return run(TOOLS / "kubectl", f"--server=https://127.0.0.1:{no_cluster.getsockname()[1]}", "kustomize",
                   ROOT / "deploy/kubernetes" / folder)


class ManifestTest(unittest.TestCase):
    def assert_options_exist(self, command, variables):
        """The program ignores unknown variables, so a typo would go unnoticed."""
        options = run(support.PROGRAM, command, "--help-all").stdout.split()
        for name in variables:
            if name.startswith("ICA_"):
                self.assertIn("--" + name.removeprefix("ICA_").lower().replace("_", "-"), options, command)

    def assert_time_to_stop(self, variables, grace_s):
        self.assertLess(int(variables["ICA_STOP_DELAY"]) + int(variables["ICA_STOP_TIMEOUT"]), grace_s)


class Compose(ManifestTest):
    def setUp(self):
        done = compose_config(**SECRETS)
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        self.services = json.loads(done.stdout)["services"]

    def test_there_are_no_default_passwords(self):
        for name in SECRETS:
            done = compose_config(**{**SECRETS, name: ""})
            self.assertNotEqual(done.returncode, 0)
            self.assertIn(name, done.stderr)

    def test_servers_and_workers_agree_with_the_program(self):
        for name in ("server-1", "server-2", "worker"):
            service = self.services[name]
            variables = service["environment"]
            self.assert_options_exist(service["command"][0], variables)
            self.assertEqual(variables["PGPASSWORD"], self.services["postgres"]["environment"]["POSTGRES_PASSWORD"])
            self.assertLessEqual(self.services["s3"]["environment"].items(), variables.items())
            self.assertEqual(self.services["create-bucket"]["environment"]["BUCKET_URL"],
                             f"{variables['AWS_ENDPOINT_URL']}/{variables['ICA_BLOBS'].split('/')[2]}")

    def test_servers_have_time_to_stop(self):
        server = self.services["server-1"]
        self.assert_time_to_stop(server["environment"], int(server["stop_grace_period"].removesuffix("s")))

    def test_the_proxy_balances_both_ports_over_both_servers(self):
        done = run(TOOLS / "caddy", "adapt", "--config", ROOT / "deploy/compose/Caddyfile")
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        ports = [port["target"] for port in self.services["proxy"]["ports"]]
        self.assertEqual(re.findall(r'"dial":"(.*?)"', done.stdout),
                         [f"{name}:{port}" for port in ports for name in self.services if name.startswith("server")])

    def test_only_the_proxy_is_published_and_only_locally(self):
        published = {(name, port["host_ip"]) for name, service in self.services.items()
                     for port in service.get("ports", [])}
        self.assertEqual(published, {("proxy", "127.0.0.1")})


class Kubernetes(ManifestTest):
    @classmethod
    def setUpClass(cls):
        for pins, folder in (("tests/requirements.txt", "deps/test-tools"),
                             ("tests/kubernetes-validate.txt", "deps/kubernetes-validate")):
            if failure := pinned_tools.install(ROOT / pins, str(ROOT / folder)):
                raise unittest.SkipTest(f"the tools of {pins} cannot be installed: {failure}")
            sys.path.insert(0, str(ROOT / folder))

    def resources(self, folder="base"):
        """{(kind, name): resource}"""
        import yaml
        done = kustomize(folder)
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        return {(one["kind"], one["metadata"]["name"]): one for one in yaml.safe_load_all(done.stdout)}

    def pod(self, component):
        """The pod's template, its container, and the variables that the container gets from the manifests."""
        resources = self.resources()
        template = resources["Deployment", f"image-cluster-ai-{component}"]["spec"]["template"]
        [container] = template["spec"]["containers"]
        shared = resources["ConfigMap", container["envFrom"][0]["configMapRef"]["name"]]["data"]
        return template, container, {**shared, **{one["name"]: one.get("value") for one in container["env"]}}

    def test_the_schemas_accept_all_resources(self):
        import kubernetes_validate
        resources = [*self.resources().values(), *self.resources("autoscaling").values()]
        for version in KUBERNETES_VERSIONS:
            for resource in resources:
                kubernetes_validate.validate(resource, version, strict=True)

    def test_the_schemas_refuse_a_typo(self):
        import kubernetes_validate
        worker = self.resources()["Deployment", "image-cluster-ai-worker"]
        worker["spec"]["replica"] = 1
        with self.assertRaises(kubernetes_validate.ValidationError):
            kubernetes_validate.validate(worker, KUBERNETES_VERSIONS[-1], strict=True)

    def test_pods_agree_with_the_program(self):
        version = run(support.PROGRAM, "version").stdout.split()[-1]
        for component in ("server", "worker"):
            _, container, variables = self.pod(component)
            self.assert_options_exist(container["args"][0], variables)
            self.assertIn("ICA_THREADS", variables)  # the pods have no CPU limit
            self.assertEqual(container["image"].rpartition(":")[2], version)

    def test_a_server_answers_the_probes(self):
        _, container, _ = self.pod("server")
        with support.Server(*support.SMALL_MODEL, "--require-key") as server:
            for probe in ("startupProbe", "readinessProbe", "livenessProbe"):
                self.assertEqual(server.request("GET", container[probe]["httpGet"]["path"]).status, 200)

    def test_a_rolling_update_keeps_the_servers_available(self):
        resources = self.resources()
        template, container, variables = self.pod("server")
        self.assert_time_to_stop(variables, template["spec"]["terminationGracePeriodSeconds"])
        strategy = resources["Deployment", "image-cluster-ai-server"]["spec"]["strategy"]
        self.assertEqual(strategy["rollingUpdate"]["maxUnavailable"], 0)
        service = resources["Service", "image-cluster-ai"]["spec"]
        self.assertEqual(service["selector"], template["metadata"]["labels"])
        self.assertEqual([port["targetPort"] for port in service["ports"]], [port["name"] for port in container["ports"]])

    def test_the_autoscaler_reads_a_metric_of_the_server(self):
        resources = self.resources("autoscaling")
        autoscaler = resources["HorizontalPodAutoscaler", "image-cluster-ai-worker"]["spec"]
        self.assertNotIn("replicas", resources["Deployment", autoscaler["scaleTargetRef"]["name"]]["spec"])
        with support.Server(*support.SMALL_MODEL) as server:
            metrics = server.request("GET", "/metrics").body.decode()
        self.assertIn(f"# TYPE {autoscaler['metrics'][0]['external']['metric']['name']} gauge", metrics)


if __name__ == "__main__":
    if not TOOLS.exists():
        print("skipped: the deployment tools are not set up (tools/setup.sh test all)")
        sys.exit(77)
    support.main()
