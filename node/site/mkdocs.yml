# Zensical's settings. build.py fills the folder "pages", and adds "nav" from docs/contents.md.
site_name: Omerta
docs_dir: pages
use_directory_urls: false # a disk has no server to add index.html

theme:
  custom_dir: theme
  font: false # fonts would come from another host
  features: [navigation.tabs, navigation.sections, navigation.footer, navigation.prune, content.code.copy]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default}
    - {media: "(prefers-color-scheme: dark)", scheme: slate}
extra: {homepage: index.html}
extra_css: [assets/manual.css]

plugins: [search] # only for its list of sections

# ManualLinksTest checks links and anchors, without Python.
validation: false

# Only what a Git host renders too, and with the same anchors.
markdown_extensions:
  - tables
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - {name: mermaid, class: mermaid, format: !!python/name:pymdownx.superfences.fence_code_format }
