name: Pages

on: workflow_dispatch

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    container:
      image: swift:6.3-bookworm
      options: --init
    steps:
      - run: apt-get update && apt-get install --yes make
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: make site SITE=site
      - uses: actions/upload-pages-artifact@v4
        with:
          path: site

  deploy:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
