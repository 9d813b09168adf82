# SPDX-License-Identifier: Apache-2.0
"""This build's sanitizers start, find a planted fault, and fail the test even if it ignores the exit status."""
import os
import pathlib
import subprocess
import tempfile
import unittest

SANITIZED = pathlib.Path(__file__).with_name("sanitized.sh")
SANITIZERS = os.environ["ICA_TEST_SANITIZE"]
SOURCE = """
#include <pthread.h>
#include <stdlib.h>
static volatile int number = 2147483647;
static void *reset(void *unused) { number = 0; return unused; }
int main(int argc, char *argv[]) {
    pthread_t thread;
    char *volatile bytes = malloc(argc);
    switch (argv[1][0]) {
    case 'o': bytes[argc] = 0; break;
    case 'u': number += argc; break;
    case 'l': for (int i = 0; i < 100; i++) bytes = malloc(argc); break;
    case 'r': pthread_create(&thread, 0, reset, 0); while (number) {} pthread_join(thread, 0);
    }
    free(bytes);
    return 0;
}
"""
FAULTS = {"race": "data race"} if SANITIZERS == "thread" else {
    "overflow": "heap-buffer-overflow", "undefined": "signed integer overflow", "leak": "detected memory leaks"}


class Sanitized(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        os.chmod(folder.name, 0o755)
        os.environ["PLANTED"] = f"{folder.name}/planted"
        subprocess.run([os.environ["CC"], f"-fsanitize={SANITIZERS}", "-fno-sanitize-recover=all", "-x", "c", "-",
                        "-o", os.environ["PLANTED"]], input=SOURCE, text=True, check=True)

    def run_script(self, script: str) -> subprocess.CompletedProcess[str]:
        environment = {name: value for name, value in os.environ.items() if not name.endswith("SAN_OPTIONS")}
        return subprocess.run([SANITIZED, "sh", "-c", script], env=environment, capture_output=True, text=True, check=False)

    def test_a_clean_test_keeps_its_status(self) -> None:
        for status in 0, 3, 77:
            self.assertEqual(self.run_script(f"$PLANTED clean && exit {status}").returncode, status)

    def test_each_fault_fails_the_test(self) -> None:
        for fault, words in FAULTS.items():
            done = self.run_script(f"$PLANTED {fault} 2>/dev/null; exit 0")
            self.assertEqual(done.returncode, 1, fault)
            self.assertIn(words, done.stdout)

    def test_addresses_are_not_randomised_if_that_is_allowed(self) -> None:
        is_allowed = subprocess.run(["setarch", "--addr-no-randomize", "true"], check=False).returncode == 0
        maps = {self.run_script("grep -F [stack] /proc/self/maps").stdout.partition(" ")[0].partition("-")[2] for _ in range(3)}
        self.assertEqual(len(maps) == 1, is_allowed, maps)


if __name__ == "__main__":
    unittest.main()
