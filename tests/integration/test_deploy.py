# SPDX-License-Identifier: Apache-2.0
"""The files of the deployment agree with the program, with one another and with what their readers
accept. That they work is what deploy/prove.py shows, which takes minutes."""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import unittest
import unittest.mock

import pinned_tools
from server import PROGRAM, SANITIZED, SMALL_MODEL, Server

ROOT = pathlib.Path(__file__).resolve().parents[2]
DEPLOY = ROOT / "deploy"
UNIT = DEPLOY / "image-cluster-ai.service"
DATA = "/var/lib/image-cluster-ai"
MAX_EXPOSURE = "20"  # tenths
sys.dont_write_bytecode = True
sys.path.insert(0, os.fspath(DEPLOY))
import release  # noqa: E402
from proof import artifacts, compose, dockerfile, glibc, image  # noqa: E402


def run(*command, **options):
    return subprocess.run(command, check=False, capture_output=True, text=True, timeout=60,
                          **options)


def default_of(option):
    """The default that `serve --help-all` tells."""
    text = " ".join(run(PROGRAM, "serve", "--help-all").stdout.split())
    return re.search(rf"--{option} [A-Z]+ .*?default ([^\]]+)\]", text)[1]


class DockerTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.stages = dockerfile.parse((ROOT / "Dockerfile").read_text(encoding="utf-8"))
        cls.stage = cls.stages[-1]
        cls.service = compose.parse((ROOT / "docker-compose.yml").read_text(encoding="utf-8"),
                                    {})["services"]["app"]

    def test_the_ports_are_the_programs(self):
        ports = [int(default_of("port")), int(default_of("web-port"))]
        self.assertEqual(self.stage.ports(), ports)
        self.assertEqual(self.service["ports"], [f"127.0.0.1:{port}:{port}" for port in ports])

    def test_the_commands_are_the_programs(self):
        self.assertEqual(self.stage.start_command(), ["image-cluster-ai", "serve"])
        self.assertEqual(self.stage.start_command("cluster", "x"),
                         ["image-cluster-ai", "cluster", "x"])
        self.assertEqual(self.stage.health_command(), ["image-cluster-ai", "health"])

    def test_the_variables_are_the_programs(self):
        options = run(PROGRAM, "serve", "--help-all").stdout
        for name in self.stage.environment():
            option = "--" + name.removeprefix("ICA_").lower().replace("_", "-")
            self.assertIn(option + " ", options, name)

    def test_it_runs_without_privileges(self):
        self.assertRegex(self.stage.last("USER").text, r"^[1-9]\d+:[1-9]\d+$")
        self.assertEqual(self.service["read_only"], "true")
        self.assertEqual(self.service["cap_drop"], ["ALL"])
        self.assertIn("no-new-privileges:true", self.service["security_opt"])

    def test_what_is_copied_is_in_the_context(self):
        context = image.Context(ROOT)
        for stage in self.stages:
            for step in stage.instructions:
                if step.keyword == "COPY" and "from" not in step.flags:
                    for source in step.words()[:-1]:
                        self.assertTrue(context.files(source), source)
        for path in ("deps/openvino/lib/libtbb.so.12", "build/x", ".git/HEAD", "samples/a.jpg"):
            self.assertTrue(context.ignore.ignores(path), path)

    def test_compose_mounts_what_the_program_reads_and_writes(self):
        """The files of a large request go to a disk: a tmpfs would be full, or be the memory."""
        cache = self.stage.environment()["ICA_CACHE_DIR"]
        self.assertEqual(self.service["volumes"],
                         ["./samples:/samples:ro", f"cache:{cache}", f"data:{DATA}", "tmp:/var/tmp"])
        for name in ("ICA_COLLECTIONS", "ICA_KEYS", "ICA_MODELS_DIR"):
            self.assertEqual(os.path.dirname(self.stage.environment()[name]), DATA)

    def test_the_version_is_the_programs(self):
        version = self.stage.last("LABEL").pairs()["org.opencontainers.image.version"]
        self.assertEqual(run(PROGRAM, "version").stdout.split()[-1], version)

    def test_the_released_image_has_the_settings_and_a_checksum(self):
        with tempfile.TemporaryDirectory() as built, tempfile.TemporaryDirectory() as out:
            name = artifacts.save_image(DEPLOY / "debian", self.stage, pathlib.Path(built)).name
            artifacts.keep(pathlib.Path(built), pathlib.Path(out))
            self.assertEqual(run("sha256sum", "--check", f"{name}.sha256", cwd=out).returncode, 0)
            with tarfile.open(f"{out}/{name}") as archive:
                (manifest,) = json.load(archive.extractfile("manifest.json"))
                config = json.load(archive.extractfile(manifest["Config"]))["config"]
        self.assertEqual(manifest["RepoTags"], [f"{self.service['image']}:{release.current_version()}"])
        self.assertEqual(config["User"], "10001:10001")
        self.assertEqual(config["Healthcheck"]["StartPeriod"], 10_000_000_000)

    def test_a_real_yaml_reader_reads_the_same(self):
        tools = os.path.join(pinned_tools.DEPS, "test-tools")
        if failure := pinned_tools.install(ROOT / "tests/requirements.txt", tools):
            self.skipTest(f"the tools of tests/requirements.txt cannot be installed: {failure}")
        sys.path.insert(0, tools)
        import yaml
        text = (ROOT / "docker-compose.yml").read_text(encoding="utf-8")
        theirs = yaml.safe_load(text)["services"]["app"]
        self.assertEqual(list(theirs), list(self.service))
        self.assertEqual(theirs["tmpfs"], self.service["tmpfs"])

    def test_a_command_that_starts_with_a_bracket_goes_to_the_shell(self):
        for text, argv in (('[ "$A" = 1 ] || b', ["/bin/sh", "-c", '[ "$A" = 1 ] || b']), ('["a", "b"]', ["a", "b"])):
            self.assertEqual(dockerfile.Instruction(1, "RUN", {}, text).argv(), argv)

    def test_a_stage_extends_the_default_path(self):
        stage, = dockerfile.parse("FROM debian:12\nENV PATH=/tools:$PATH\n")
        self.assertRegex(stage.environment()["PATH"], "^/tools:.*:/usr/bin:")

    def test_readers_refuse_what_they_do_not_know(self):
        with self.assertRaises(dockerfile.DockerfileError):
            dockerfile.parse("FROM debian:12\nONBUILD RUN x\n")
        with self.assertRaises(compose.ComposeError):
            compose.parse("services: {app: 1}\n")


class ServiceTest(unittest.TestCase):
    def test_the_config_file_is_the_programs(self):
        text = (DEPLOY / "image-cluster-ai.conf").read_text(encoding="utf-8")
        settings = dict(re.findall(r"^#?([a-z-]+) = (.*)$", text, re.MULTILINE))
        self.assertGreater(len(settings), 5)
        for option, value in settings.items():
            self.assertEqual(default_of(option), value, option)
        with tempfile.NamedTemporaryFile("w", suffix=".conf") as file:
            file.write(re.sub(r"^#(?=[a-z-]+ = )", "", text, flags=re.MULTILINE))
            file.flush()
            with Server("--config", file.name) as server:
                self.assertEqual(server.request("GET", "/health").status, 200)

    @unittest.skipUnless(shutil.which("systemd-analyze"), "no systemd-analyze")
    def test_the_unit_is_sound(self):
        with tempfile.TemporaryDirectory() as folder:
            unit = pathlib.Path(folder) / UNIT.name
            unit.write_text(UNIT.read_text().replace("/usr/bin/image-cluster-ai", PROGRAM))
            done = run("systemd-analyze", "verify", "--man=no", unit)
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        done = run("systemd-analyze", "security", "--offline=yes", "--no-pager",
                   f"--threshold={MAX_EXPOSURE}", UNIT)
        self.assertEqual(done.returncode, 0, done.stdout)


class PackageTest(unittest.TestCase):
    def test_config_files_are_declared(self):
        listed = (DEPLOY / "debian/conffiles").read_text().split()
        self.assertEqual(listed, ["/etc/image-cluster-ai/image-cluster-ai.conf"])
        rules = (ROOT / "cmake/Package.cmake").read_text()
        self.assertEqual(re.findall(r"DESTINATION (/etc/\S+)", rules),
                         [os.path.dirname(name) for name in listed])
        self.assertIn(f"--config {listed[0]}", UNIT.read_text())

    def test_the_package_brings_what_reloads_the_service(self):
        self.assertIn("ExecReload=kill ", UNIT.read_text())
        self.assertRegex((ROOT / "cmake/Package.cmake").read_text(), r"PACKAGE_DEPENDS [^)]*procps")

    def test_scripts_parse(self):
        for path in [*DEPLOY.glob("*.sh"), *DEPLOY.glob("debian/p*")]:
            shell = path.read_text().splitlines()[0].rpartition("/")[2].split()[-1]
            self.assertEqual(run(shell, "-n", path).stderr, "", path)
            self.assertTrue(os.access(path, os.X_OK), path)

    def test_the_parts_are_what_is_packed(self):
        with tempfile.TemporaryDirectory() as folder:
            build = pathlib.Path(PROGRAM).parents[1]
            run("cmake", "--install", build, "--component", "debian",
                env={**os.environ, "DESTDIR": folder})
            installed = {os.fspath(path.relative_to(folder))
                         for path in pathlib.Path(folder).rglob("*") if path.is_file()}
        self.assertIn("usr/lib/systemd/system/image-cluster-ai.service", installed)
        self.assertIn("etc/image-cluster-ai/image-cluster-ai.conf", installed)


class GlibcTest(unittest.TestCase):
    def passes(self, library, statement, kind):
        with tempfile.TemporaryDirectory() as folder:
            root = pathlib.Path(folder)
            files = {**dict.fromkeys(glibc.DOCUMENTS, b""), "README.md": statement, "package/lib/a.so": library,
                     "package/notes": b"\0GLIBC_2.99\0"}
            for name, content in files.items():
                (root / name).parent.mkdir(parents=True, exist_ok=True)
                (root / name).write_bytes(content)
            package = pathlib.Path(shutil.make_archive(f"{root}/made", kind, root / "package"))
            report = unittest.mock.Mock()
            glibc.prove_glibc(report, package.rename(root / "made.whl") if kind == "zip" else package, root)
            return report.check.call_args.args[1]

    def test_a_package_may_not_need_more_than_is_stated(self):
        library = b"\x7fELF\0GLIBC_2.4\0GLIBC_2.36\0GLIBC_2.2.5\0"
        for kind in ("gztar", "zip"):
            self.assertTrue(self.passes(library, b"glibc 2.36\nor newer", kind))
            self.assertFalse(self.passes(library, b"glibc 2.36 or newer, glibc 2.34 or newer", kind))
            self.assertFalse(self.passes(library, b"any Linux", kind))
            self.assertFalse(self.passes(b"", b"glibc 2.36 or newer", kind))


class OptionalLibrariesTest(unittest.TestCase):
    def succeed(self, *command, **options):
        done = subprocess.run(command, check=False, capture_output=True, text=True, **options)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def build_without(self, modules, build):
        """Only the sources that ask for a library are compiled. Linked first, they replace their
        copies in the layers of the build under test."""
        finder = build / "pkg-config"
        hidden = "|".join(f"*{module}*" for module in modules)
        finder.write_text(f'#!/bin/sh\ncase "$*" in {hidden}) exit 1; esac\nexec pkg-config "$@"\n')
        finder.chmod(0o755)
        self.succeed("cmake", "--preset", "debug", "-B", build, "-DBUILD_TESTING=OFF",
                     f"-DPKG_CONFIG_EXECUTABLE={finder}", cwd=ROOT)
        objects = []
        for entry in json.loads((build / "compile_commands.json").read_text()):
            source = pathlib.Path(entry["file"])
            if source.exists() and b"ICA_WITH_" in source.read_bytes():
                objects.append(f"{len(objects)}.o")
                self.succeed(re.sub(r" -o \S+", f" -o {objects[-1]}", entry["command"]), shell=True, cwd=build)
        link = self.succeed("ninja", "-t", "commands", "-s", "bin/image-cluster-ai", cwd=build)
        for name in set(re.findall(r" (\w\S*\.[ao])(?= )", link)):
            (build / name).symlink_to(pathlib.Path(PROGRAM).parents[1] / name)
        self.succeed(link.replace(" -o ", f" {' '.join(objects)} -o "), shell=True, cwd=build)
        return build / "bin/image-cluster-ai"

    def test_the_program_builds_and_runs_without_them(self):
        modules = re.findall(r"ica_optional_pkg\([a-z]\w* ([\w.-]+)", (ROOT / "cmake/Dependencies.cmake").read_text())
        with tempfile.TemporaryDirectory() as folder:
            program = self.build_without(modules, pathlib.Path(folder))
            done = run(program, "collections", "list", "--collections", f"postgres:///photos?host={folder}")
            self.assertIn("This build has no PostgreSQL support", done.stderr)
            images = [ROOT / f"tests/data/images/colour.{suffix}" for suffix in ("jpg", "png", "jxl", "svg")]
            result = json.loads(run(program, "cluster", *SMALL_MODEL, "--format", "json", *images).stdout)
            self.assertEqual((len(result["images"]), len(result["errors"])), (2, 2))


class ReleaseTest(unittest.TestCase):
    """deploy/release.py, in a repository that has only the files that it changes."""

    def setUp(self):
        self.root = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.root)
        for name in (*release.PREFIXES, "deploy/release.py"):
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, self.root / name)
        (self.root / "CHANGELOG.md").write_text("# Changelog\n\n## Unreleased\n\n### New\n\n## 0.1.0 (then)\n\nOld\n")
        (self.root / "test.sh").symlink_to(shutil.which("false"))
        self.shell("git init && git config user.name test && git config user.email test@localhost"
                   " && git add . && git commit -m all").check_returncode()

    def shell(self, command):
        return run(command, shell=True, cwd=self.root, env={"PATH": os.environ["PATH"]})

    def test_one_command_sets_the_version_and_tags_it(self):
        self.assertEqual(self.shell("deploy/release.py 100.0.1 --skip-checks").stderr, "")
        self.assertEqual(self.shell("git describe --dirty").stdout, "v100.0.1\n")
        self.assertCountEqual(self.shell("git grep -lF 100.0.1").stdout.split(), [*release.PREFIXES, "CHANGELOG.md"])
        self.assertEqual(self.shell("deploy/release.py --notes 100.0.1").stdout, "### New\n")
        self.assertIn("## Unreleased", self.shell("deploy/release.py 100.0.2").stderr)

    def test_a_version_that_is_set_already_is_tagged_only_after_the_checks(self):
        self.shell("deploy/release.py 100.0.1 --skip-checks").check_returncode()
        self.assertIn("exists already", self.shell("deploy/release.py 100.0.1").stderr)
        self.assertIn("`./test.sh all` ended", self.shell("git tag -d v100.0.1 && deploy/release.py 100.0.1").stderr)
        self.assertEqual(self.shell("deploy/release.py 100.0.1 --skip-checks").stderr, "")
        self.assertEqual(self.shell("git describe --dirty && git rev-list --count HEAD").stdout, "v100.0.1\n2\n")

    def test_a_refused_release_changes_nothing(self):
        for command, reason in (("deploy/release.py 100.0.1", "`./test.sh all` ended with status 1"),
                                ("deploy/release.py 100.1", "three numbers"),
                                (f"deploy/release.py {release.current_version()}", "higher than"),
                                ("deploy/release.py --notes 0.1.0", "not release 0.1.0"),
                                ("touch new && deploy/release.py 100.0.1", "your changes")):
            done = self.shell(command)
            self.assertEqual(done.returncode, 1, command)
            self.assertIn(reason, done.stderr)
            self.assertEqual(self.shell("git tag && git diff").stdout, "")


def missing():
    """What these tests need and do not have; None when all is there."""
    if not PROGRAM:
        return "ICA_TEST_PROGRAM names no program"
    if SANITIZED:
        return "the program is not what these tests are about"
    if not (ROOT / "deps" / "models" / "efficientnet-lite2").exists():
        return "no model is installed"
    return None


if __name__ == "__main__":
    REASON = missing()
    if REASON:
        print(f"skipped: {REASON}")
        sys.exit(77)
    unittest.main(verbosity=2)
