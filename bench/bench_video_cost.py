#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What a 1080p video costs, beside a photo and beside decoding all of it.

    bench/bench_video_cost.py PROGRAM CLIP [--models-dir DIR]

Two seconds of CLIP are encoded as phones do, with a key frame a second, and looped to ten seconds and
to an hour. That needs 10 GB in TMPDIR. The times include the child processes.
"""
import argparse
import statistics
import subprocess
import tempfile
from pathlib import Path

import measure

CODECS = {
    "H.264": "-c:v libx264 -preset veryfast -b:v 16M",
    "HEVC, HDR": "-c:v libx265 -preset ultrafast -x265-params log-level=error -pix_fmt yuv420p10le -b:v 9M"
                 " -color_trc arib-std-b67 -color_primaries bt2020 -colorspace bt2020nc",
}
FFMPEG = ("ffmpeg", "-v", "error", "-y")
ROUNDS = 3


def cost(command: list[str]) -> tuple[float, float]:
    """Median processor seconds, and the peak memory of the largest process in MB."""
    runs = [measure.run(command, env=measure.clean_environment()) for _ in range(ROUNDS)]
    return statistics.median(run.worked_s for run in runs), max(run.peak_bytes for run in runs) / measure.MB


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("clip")
    parser.add_argument("--models-dir", help="a model store with SigLIP")
    options = parser.parse_args()
    print(measure.machine())
    with tempfile.TemporaryDirectory() as folder:
        seed, video, photo = (str(Path(folder, name)) for name in ("seed.mp4", "video.mp4", "photo.jpg"))
        subprocess.run([*FFMPEG, "-i", options.clip, "-frames:v", "1", "-s", "64x64", photo], check=True)
        stores = {"default model": folder, **({"with SigLIP": options.models_dir} if options.models_dir else {})}
        commands = {name: [options.program, "cluster", "--videos", "--models-dir", store, photo]
                    for name, store in stores.items()}
        alone = {name: cost(command) for name, command in commands.items()}
        for codec, flags in CODECS.items():
            subprocess.run([*FFMPEG, "-i", options.clip, "-t", "2", "-vf", "fps=30,scale=1920:1080,noise=alls=6:allf=t",
                            "-g", "30", *flags.split(), seed], check=True)
            whole_s, whole_mb = cost([*FFMPEG, "-threads", "1", "-i", seed, "-f", "null", "-"])
            print(f"{codec}: ffmpeg decodes two seconds in {whole_s:.2f} s, with {whole_mb:.0f} MB")
            for seconds in 10, 3600:
                subprocess.run([*FFMPEG, "-stream_loop", str(seconds // 2 - 1), "-i", seed, "-c", "copy", video], check=True)
                _, frame_mb = cost([*FFMPEG, "-threads", "1", "-ss", str(seconds // 2), "-i", video, "-frames:v", "1",
                                    "-f", "null", "-"])
                for name, command in commands.items():
                    worked_s, peak_mb = cost([*command, video])
                    print(f"  {seconds} s, {name}: adds {worked_s - alone[name][0]:.2f} s,"
                          f" {peak_mb - alone[name][1]:.0f} MB in the program and {frame_mb:.0f} MB in ffmpeg")


if __name__ == "__main__":
    main()
