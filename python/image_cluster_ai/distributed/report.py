# SPDX-License-Identifier: Apache-2.0
"""The HTML report: one file with no scripts and no external resources, whose size is bounded however many groups there are.

`clusters` is a table of tables.CLUSTERS, and `errors` one of tables.ERRORS.
"""

import base64
from collections.abc import Iterable, Mapping
from html import escape
from itertools import islice
from typing import Any

import pyarrow as pa
import pyarrow.compute as pc

from ..datasets import Row
from ..engine import Engine
from ..errors import NO_IMAGE, Error
from ..options import Option

MAX_PICTURED_GROUPS = 200
MAX_LISTED_GROUPS = 5000  # including the pictured ones
MAX_LISTED_THEMES = 100
MAX_LISTED_ERRORS = 100
GROUPS_PER_THEME = 8
IMAGES_PER_GROUP = 4
_THUMBNAILS_PER_RUN = 64

_HEAD = """<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'">
<style>
:root { color-scheme: light dark; --muted: #5c6370; --line: #8884; }
@media (prefers-color-scheme: dark) { :root { --muted: #a5acb8; } }
body { font: 15px/1.45 system-ui, sans-serif; max-width: 90rem; margin: 0 auto; padding: 1.5rem; overflow-wrap: anywhere; }
h1 { margin: 0; } h2 { margin-top: 2rem; } h3 { margin: .5rem 0 0; font-size: 1rem; }
p, dt, th, li { color: var(--muted); }
dl { display: flex; flex-wrap: wrap; gap: 1rem 3rem; } dd { margin: 0; font-size: 1.5rem; font-weight: 600; }
.groups { display: grid; grid-template-columns: repeat(auto-fill, minmax(14rem, 1fr)); gap: 1.5rem; }
.images { display: grid; grid-template-columns: 1fr 1fr; gap: 2px; }
article p { margin: 0; } article ul { margin: .25rem 0; padding-left: 1rem; font-size: .8rem; }
img { width: 100%; aspect-ratio: 1; object-fit: cover; border-radius: 4px; }
table { border-collapse: collapse; width: 100%; }
th, td { padding: .3rem .75rem .3rem 0; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top; }
.themes :is(th, td):nth-child(-n+2), .rest :is(th, td):nth-child(-n+2) { text-align: right; white-space: nowrap; width: 1%; }
.themes td:nth-child(3) { font-weight: 600; min-width: 9rem; }
</style>"""


def _largest(clusters: pa.Table, limit: int) -> list[dict[str, Any]]:
    groups: list[dict[str, Any]] = clusters.sort_by([("size", "descending"), ("cluster", "ascending")]).slice(0, limit).to_pylist()
    return groups


def pictured_images(clusters: pa.Table) -> list[str]:
    """The paths whose thumbnails the report shows."""
    return [path for group in _largest(clusters, MAX_PICTURED_GROUPS) for path in group["representatives"][:IMAGES_PER_GROUP]]


def make_thumbnails(engine: Engine, rows: Iterable[Row], **options: Option) -> dict[str, bytes]:
    """A JPEG for the path of each readable image."""
    thumbnails: dict[str, bytes] = {}
    images = (row for row in rows if row.content)
    while batch := list(islice(images, _THUMBNAILS_PER_RUN)):
        try:
            thumbnails |= engine.cluster(batch, thumbnails=True, progress=False, like=None, **options).thumbnails
        except Error as failure:
            if failure.code != NO_IMAGE:
                raise
    return thumbnails


def _count(number: int, noun: str) -> str:
    return f"{number:,} {noun}{'' if number == 1 else 's'}"


def _name(group: dict[str, Any]) -> str:
    return str(group["description"] or f"Group {group['cluster']}")


def _card(group: dict[str, Any], thumbnails: Mapping[str, bytes], n_images: int) -> str:
    images, paths = "", ""
    for path in group["representatives"][:IMAGES_PER_GROUP]:
        if jpeg := thumbnails.get(path):
            images += f'<img alt="{escape(path)}" title="{escape(path)}" src="data:image/jpeg;base64,{base64.b64encode(jpeg).decode()}">'
        else:
            paths += f"<li>{escape(path)}</li>"
    theme = f"{escape(group['theme'])} · " if group["theme"] else ""
    return (f'<article id="cluster-{group["cluster"]}"><div class="images">{images}</div><h3>{escape(_name(group))}</h3>'
            f'<p>{theme}{_count(group["size"], "image")} · {group["size"] / n_images:.1%} · cluster {group["cluster"]}</p>'
            f'{paths and f"<ul>{paths}</ul>"}</article>')


def _table(kind: str, headings: Iterable[str], rows: Iterable[Iterable[str]]) -> str:
    lines = ["".join(f"<th>{heading}</th>" for heading in headings),
             *("".join(f"<td>{escape(cell)}</td>" for cell in row) for row in rows)]
    return f'<table class="{kind}">' + "\n".join(f"<tr>{line}</tr>" for line in lines) + "</table>"


def _contents(clusters: pa.Table) -> list[tuple[str, ...]]:
    """A row for each of the largest themes: its images, its groups, its name, and the names of its largest groups."""
    themes = clusters.filter(pc.is_valid(clusters["theme"])).group_by("theme").aggregate([("size", "sum")])
    rows: list[tuple[str, ...]] = []
    for theme in themes.sort_by([("size_sum", "descending"), ("theme", "ascending")]).slice(0, MAX_LISTED_THEMES).to_pylist():
        groups = clusters.filter(pc.equal(clusters["theme"], theme["theme"]))
        names = " · ".join(f"{_name(group)} {group['size']:,}" for group in _largest(groups, GROUPS_PER_THEME))
        rows.append((f"{theme['size_sum']:,}", f"{len(groups):,}", theme["theme"], names))
    return rows


def render(clusters: pa.Table, thumbnails: Mapping[str, bytes], *, n_images: int, n_duplicate_sets: int = 0, n_errors: int = 0,
           errors: pa.Table | None = None) -> str:
    """The page. `n_images` counts readable images; `errors` needs only its first MAX_LISTED_ERRORS rows. A representative
    without a thumbnail is shown by its path."""
    groups = _largest(clusters, MAX_LISTED_GROUPS)
    pictured, listed = groups[:MAX_PICTURED_GROUPS], groups[MAX_PICTURED_GROUPS:]
    totals = {"Images": n_images, "Groups": len(clusters), "Ungrouped": n_images - sum(clusters["size"].to_pylist()),
              "Near-duplicate sets": n_duplicate_sets, "Errors": n_errors}
    title = f"{_count(n_images, 'image')} in {_count(len(clusters), 'group')}"
    parts = [_HEAD, f"<title>{title}</title>", f"<h1>{title}</h1>",
             "<dl>", *(f"<div><dt>{name}</dt><dd>{number:,}</dd></div>" for name, number in totals.items()), "</dl>"]
    if contents := _contents(clusters):
        parts += ["<h2>Themes</h2>", _table("themes", ("Images", "Groups", "Theme", "Largest groups"), contents)]
    if pictured:
        parts += [f"<h2>The {len(pictured)} largest groups</h2>" if listed else "<h2>Groups</h2>",
                  '<div class="groups">', *(_card(group, thumbnails, n_images) for group in pictured), "</div>"]
    if listed:
        rows = ((str(group["cluster"]), f"{group['size']:,}", _name(group), "".join(group["representatives"][:1])) for group in listed)
        parts += ["<h2>Smaller groups</h2>", _table("rest", ("Cluster", "Images", "Description", "Typical image"), rows)]
    if n_more := len(clusters) - len(groups):
        parts.append(f"<p>The table <code>clusters</code> has {_count(n_more, 'more group')}.</p>")
    if n_errors:
        shown = [] if errors is None else errors.slice(0, MAX_LISTED_ERRORS).to_pylist()
        parts.append("<h2>Errors</h2>")
        if shown:
            parts.append(_table("errors", ("Path", "Error"), ((row["path"], row["error"]) for row in shown)))
        if n_errors > len(shown):
            parts.append(f"<p>The table <code>errors</code> has {_count(n_errors, 'row')}.</p>")
    return "\n".join(parts) + "\n</html>\n"
