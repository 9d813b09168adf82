# SPDX-License-Identifier: Apache-2.0
"""Random deliveries, moves, undos and edits, with kills at the system calls that change files.

The model is the list of delivered shots. Each file exists whole at all times, with its mode, owner, date and tags. After
a finished command it exists once, and has its shot's folder and name. In the end it is where it was delivered."""
import dataclasses
import os
import pathlib
import random
import shutil
import signal
import subprocess

import server as support
from sorted_folder import JOURNAL, OTHER_DISK, QUICK, FolderTest, attributes, has_tags

N_WALKS = int(os.environ.get("ICA_TEST_WALKS", "1000" if support.LONG else "4"))
FIRST_SEED = int(os.environ.get("ICA_TEST_SEED", "1"))
N_STEPS = 7
PICTURE = pathlib.Path(support.TEST_IMAGES, "colour.jpg").read_bytes()
RELATED = (".xmp", ".jpg.xmp", ".txt", ".AAE")
USERS = (0, 1234, 65534)


@dataclasses.dataclass
class Shot:
    home: pathlib.Path  # of the photo
    files: dict = dataclasses.field(default_factory=dict)  # content and attributes, by what follows the stem
    stays: bool = False
    writer: tuple = ()  # an open file of the shot, with its suffix


class Walk(FolderTest):
    # ---- What users and other programs do ----

    def unique(self):
        return f"{self.random.getrandbits(64)}".encode()

    def write(self, shot, photo, suffix, content):
        path = photo.with_name(photo.stem + suffix)
        path.unlink(missing_ok=True)
        path.write_bytes(content)
        if self.has_tags and self.random.random() < 0.3:
            os.setxattr(path, "user.xdg.tags", self.unique())
        if os.geteuid() == 0:
            os.chown(path, self.random.choice(USERS), self.random.choice(USERS))
        path.chmod(self.random.choice((0o600, 0o640, 0o444, 0o644, 0o755)))
        os.utime(path, ns=(0, self.random.randrange(10**18)))
        shot.files[suffix] = content, attributes(path)

    def add_shot(self, folder, name, **more):
        folder.mkdir(parents=True, exist_ok=True)
        shot = Shot(folder / f"{name}.jpg", **more)
        self.write(shot, shot.home, ".jpg", PICTURE + self.unique())
        for suffix in self.random.sample(RELATED, self.random.randrange(3)):
            self.write(shot, shot.home, suffix, self.unique())
        self.shots.append(shot)
        return shot

    def deliver(self):
        """Names recur, so that shots get numbers."""
        week = f"week {len(self.shots)}"
        shots = [self.add_shot(self.inbox / week, name) for name in self.random.sample(range(3), 2)]
        surprise = self.random.choice(("writer", "writer", "link", "linked folder", "repository", None))
        if surprise == "writer":
            suffix = self.random.choice(list(shots[0].files))
            path = shots[0].home.with_suffix(suffix)
            path.chmod(0o600)
            shots[0].files[suffix] = path.read_bytes(), attributes(path)
            shots[0].writer = path.open("ab", buffering=0), suffix
            self.addCleanup(shots[0].writer[0].close)
        elif surprise == "repository":
            (self.inbox / week / "site/.git").mkdir(parents=True)
            self.add_shot(self.inbox / week / "site", 0, stays=True)
        elif surprise:
            photo = self.add_shot(self.archive / week, 0, stays=True).home
            (self.inbox / week / "link.jpg").symlink_to(photo if surprise == "link" else photo.parent)

    def finish_writing(self):
        for shot in self.shots:
            if shot.writer:
                (file, suffix), more = shot.writer, self.unique()
                file.write(more)
                file.close()
                shot.files[suffix] = shot.files[suffix][0] + more, attributes(shot.home.with_suffix(suffix))
                shot.writer = ()

    def edit(self):
        """Change a sorted photo's sidecar or give it one, or rename its folder."""
        places = self.places()
        moved = [(shot, photo) for shot in self.shots
                 if self.target in (photo := places[shot.files[".jpg"][0]][0]).parents]
        if moved:
            shot, photo = self.random.choice(moved)
            if self.random.random() < 0.7:
                self.write(shot, photo, self.random.choice(RELATED), self.unique())
            else:
                photo.parent.rename(self.target / f"mine {self.unique().decode()}")

    # ---- The program ----

    def run_or_kill(self, arguments):
        """False if it was killed."""
        call, n = self.random.choice(self.calls), self.random.randint(1, 4)
        killer = ["strace", "-o", os.devnull, "-E", "LSAN_OPTIONS=detect_leaks=0", "-e", f"trace=?{call}",
                  "-e", f"inject=?{call}:signal=KILL:when={n}"] if self.random.random() < 0.5 else []
        done = self.run_command([*killer, support.PROGRAM, "cluster", *arguments])
        self.assertIn(done.returncode, (0, -signal.SIGKILL), done.stderr)
        self.check(is_finished=done.returncode == 0)
        return done.returncode == 0

    def move(self):
        arguments = ("-r", str(self.inbox), "--move-to", str(self.target), "--describer", "none", *QUICK)
        if not any(shot.home.exists() and not shot.stays for shot in self.shots):
            self.deliver()
        if not self.run_or_kill(arguments):
            if self.random.random() < 0.3:
                self.move_back()
                return
            self.cluster("", *arguments)
        self.check()
        for shot in self.shots:
            self.assertEqual(shot.home.exists(), shot.stays or bool(shot.writer), shot.home)

    def has_runs(self):
        journal = self.target / JOURNAL
        return journal.exists() and journal.read_bytes().count(b"\n") > 1

    def move_back(self):
        arguments = ("--move-back", str(self.target))
        if self.has_runs() and not self.run_or_kill(arguments) and self.has_runs():
            self.cluster("", *arguments)
        self.check()

    # ---- The model ----

    def places(self):
        """The paths of the real files, by their content."""
        found = {}
        for top in (self.inbox, self.archive, self.target):
            for folder, _, names in os.walk(top):
                for path in (pathlib.Path(folder, name) for name in names if not name.startswith(".")):
                    if not path.is_symlink():
                        found.setdefault(path.read_bytes(), []).append(path)
        return found

    def check(self, is_finished=True):
        places = self.places()
        for shot in self.shots:
            for suffix, (content, expected) in shot.files.items():
                self.assertIn(content, places, f"{shot.home}: {suffix} is lost")
                for path in places[content]:
                    self.assertEqual(attributes(path), expected, path)
            photo = shot.home if shot.stays or shot.writer else places[shot.files[".jpg"][0]][0]
            for suffix, (content, _) in shot.files.items() if is_finished else ():
                self.assertEqual(places[content], [photo.with_name(photo.stem + suffix)])
        self.assertEqual(len(places), sum(len(shot.files) for shot in self.shots), "a file is cut short")

    def walk(self, seed):
        self.random, self.shots = random.Random(seed), []
        is_far = seed % 4 != 0
        near, far = self.new_folder(), self.new_folder(OTHER_DISK)
        self.inbox, self.archive, self.target = near / "in", near / "archive", (far if is_far else near) / "out"
        self.has_tags = has_tags(near) and has_tags(far)
        self.calls = ("renameat2", "renameat2", "unlink", "fsync", "fchmod") if is_far else ("renameat2",)
        self.move()
        for _ in range(N_STEPS):
            self.random.choice((self.deliver, self.move, self.move, self.move_back, self.edit, self.finish_writing))()
        while self.has_runs():
            self.cluster("--move-back", str(self.target))
        self.finish_writing()
        self.check()
        places = self.places()
        for shot in self.shots:
            self.assertEqual(places[shot.files[".jpg"][0]], [shot.home])
        shutil.rmtree(near)
        shutil.rmtree(far)

    def test_walks_on_one_disk_and_across_two(self):
        if subprocess.run(["strace", "-o", os.devnull, "true"], capture_output=True, check=False).returncode:
            self.skipTest("processes cannot be traced here")
        for seed in range(FIRST_SEED, FIRST_SEED + N_WALKS):
            with self.subTest(seed=seed):
                self.walk(seed)


if __name__ == "__main__":
    support.main()
