"""Turns the manual's Markdown into target/site. Run it through build.sh, which installs the tools.

The pages lie in docs and link to source files, as suits a Git host. Zensical wants one folder that holds
only pages. So this copies the README, and all that links lead to from there, into such a folder.
"""

import html
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
CONTENTS = ROOT / "docs/contents.md"
SITE = ROOT / "target/site"

PICTURES = (".png", ".svg", ".jpg")
# Code is matched too, so that what looks like a link inside it is passed over.
CODE_OR_LINK = re.compile(r"^```.*?^```|`[^`]*`|\]\((?![a-z]+:)(?P<file>[^)#\s]+)", re.MULTILINE | re.DOTALL)
ENTRY = re.compile(r"- \[(?P<title>[^]]+)\]\((?P<file>[^)#]+\.md)\)(: (?P<summary>.*))?")
INLINE_TAG = re.compile(r"</?(a|code|em|strong)\b[^>]*>")
# The search ranks the pages lower that are under these names in the contents.
WEIGHTS = {"Scenario keys": 0.5, "Changelog": 0.5}

# The files of npm packages that the site serves itself.
LIBRARIES = {
    "assets/mermaid.js": "@mermaid-js/tiny/dist/mermaid.tiny.js",
    "assets/mermaid.LICENSE.txt": "@mermaid-js/tiny/LICENSE",
    "assets/lunr.js": "lunr/lunr.min.js",
    "assets/lunr.LICENSE.txt": "lunr/LICENSE",
    "assets/minisearch.js": "minisearch/dist/umd/index.js",
    "assets/minisearch.LICENSE.txt": "minisearch/LICENSE.txt",
}

Navigation = list["str | dict[str, str | Navigation]"]


def name(file: Path) -> str:
    return file.relative_to(ROOT).as_posix()


def visible(path: str) -> str:
    """Zensical leaves out hidden files and folders, so their names lose the dot."""
    return re.sub(r"(^|/)\.(?=\w)", r"\1", path)


def target(page: Path, link: str) -> Path:
    return Path(os.path.normpath(page.parent / link))


def links(page: Path) -> Iterator[Path]:
    for match in CODE_OR_LINK.finditer(page.read_text("utf-8")):
        if match["file"]:
            yield target(page, match["file"])


def linked_files() -> list[Path]:
    """The README and everything that links lead to from there."""
    found = [ROOT / "README.md"]
    for page in found:
        if page.suffix != ".md":
            continue
        for file in links(page):
            if not file.exists() or not file.is_relative_to(ROOT):
                sys.exit(f"build.sh: {name(page)} links to {file}, which is not in the checkout")
            if file not in found:
                found.append(file)
    return found


def is_source(file: Path) -> bool:
    """Browsers would download such a file instead of showing it, so it gets a page."""
    return file.suffix not in (".md", *PICTURES)


def source_page(file: Path) -> str:
    if file.is_dir():
        language, text = "text", "\n".join(sorted(child.name for child in file.iterdir()))
    else:
        language, text = file.suffix[1:] or "text", file.read_text("utf-8")
    fence = "`" * 8
    settings = "---\nsearch: {exclude: true}\nhide: [navigation, toc]\n---\n"
    return f"{settings}# `{name(file)}`\n\n{fence}{language}\n{text.rstrip()}\n{fence}\n"


def in_zensicals_dialect(text: str) -> str:
    """Rewrites the few forms that Python-Markdown reads otherwise than a Git host."""
    lines = [""]
    is_code = False
    for line in text.splitlines():
        is_code ^= line.lstrip().startswith("```")
        if not is_code:
            if line.startswith("|"):
                line = re.sub(r"`[^`]*`", lambda code: code[0].replace("\\|", "|"), line)
            line = re.sub(r"(`[^`]*`)|\\<", lambda match: match[1] or "&lt;", line)
            if re.match(r"- |1\. ", line) and not re.match(r"$| |- |\d+\. ", lines[-1]):
                lines.append("")  # between a paragraph and its list
            line = re.sub(r"^ {2,3}(?=- )", "    ", line)
        lines.append(line)
    return "\n".join(lines[1:]) + "\n"


def manual_page(page: Path) -> str:
    def relink(match: re.Match[str]) -> str:
        if not match["file"]:
            return match[0]
        link = visible(match["file"])
        return f"]({link.rstrip('/')}.source.md" if is_source(target(page, match["file"])) else f"]({link}"

    text = in_zensicals_dialect(CODE_OR_LINK.sub(relink, page.read_text("utf-8")))
    # Mermaid is larger than all other scripts together, so main.html loads it only where it is needed.
    settings = {"diagrams": "```mermaid" in text, "search": {"exclude": page == CONTENTS}}
    return f"---\n{json.dumps(settings)}\n---\n{text}"


def entry(title: str, page: Path) -> dict[str, str | Navigation]:
    """The pages in a folder with a page's name are its parts, in the order in which it links to them."""
    parts = [file for file in links(page) if file.suffix == ".md" and file.parent == page.with_suffix("")]
    return {title: [name(file) for file in dict.fromkeys([page, *parts])] if parts else name(page)}


def navigation() -> Navigation:
    """The contents page: a tab for each `##`, a section for each `###`, and an entry for each item's first link."""
    tabs: Navigation = []
    tab: Navigation = []
    section = tab
    for line in CONTENTS.read_text("utf-8").splitlines():
        if line.startswith("## "):
            section = tab = []
            tabs.append({line[3:]: tab})
        elif line.startswith("### "):
            section = []
            tab.append({line[4:]: section})
        elif item := ENTRY.match(line):
            section.append(entry(item["title"].replace("`", ""), target(CONTENTS, item["file"])))
    return [{"Home": ["README.md", name(CONTENTS)]}, *tabs]


def write(file: Path, content: str | bytes) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(content.encode() if isinstance(content, str) else content)


def stage(project: Path, node_modules: Path) -> None:
    pages = project / "pages"
    for file in linked_files():
        staged = visible(name(file))
        if is_source(file):
            write(pages / f"{staged}.source.md", source_page(file))
        else:
            write(pages / staged, manual_page(file) if file.suffix == ".md" else file.read_bytes())
    for served, installed in LIBRARIES.items():
        write(pages / served, (node_modules / installed).read_bytes())
    shutil.copy(HERE / "search.md", pages)
    shutil.copytree(HERE / "theme", project / "theme")
    write(project / "mkdocs.yml", (HERE / "mkdocs.yml").read_text("utf-8") + f"nav: {json.dumps(navigation())}\n")


def plain(markup: str) -> str:
    return " ".join(html.unescape(re.sub(r"<[^>]*>", " ", INLINE_TAG.sub("", markup))).split())


def write_sections(site: Path) -> None:
    """Rewrites Zensical's list of sections for search.js, as a script: a page on a disk may not fetch JSON."""
    items = json.loads((site / "search.json").read_text("utf-8"))["items"]
    titles = {item["location"]: plain(item["title"]) for item in items}
    summaries = {
        name(target(CONTENTS, item["file"]).with_suffix(".html")): item["summary"]
        for item in ENTRY.finditer(CONTENTS.read_text("utf-8"))
    }
    sections = [
        {
            "id": number,
            "url": item["location"],
            "page": titles[item["location"].partition("#")[0]],
            "heading": titles[item["location"]],
            "summary": summaries.get(item["location"]) or "",
            "text": plain(item["text"]),
            "weight": min([1, *(WEIGHTS.get(part, 1) for part in item["path"])]),
        }
        for number, item in enumerate(items)
    ]
    write(site / "assets/sections.js", f"window.manualSections = {json.dumps(sections)};\n")
    (site / "search.json").unlink()


def main() -> None:
    with tempfile.TemporaryDirectory() as folder:
        project = Path(folder)
        stage(project, Path(sys.argv[1]))
        if subprocess.run([sys.executable, "-m", "zensical", "build", "--strict"], cwd=project).returncode != 0:
            sys.exit("build.sh: Zensical failed; the reason is above")
        write_sections(project / "site")
        # This page links to the root of a server, which a folder on a disk does not have.
        (project / "site/404.html").unlink()
        shutil.rmtree(SITE, ignore_errors=True)
        shutil.copytree(project / "site", SITE)
    print(SITE / "index.html")


if __name__ == "__main__":
    main()
