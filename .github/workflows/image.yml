name: Image
# Not for a draft: only a published release gets an image.
on:
  release:
    types: [published]
permissions:
  contents: read
  packages: write

jobs:
  image:
    name: Image for CI
    runs-on: ubuntu-latest
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v5
      - run: gh release download "$GITHUB_REF_NAME" --pattern highwater-x86_64-unknown-linux-musl.tar.gz
      - run: tar -xzf highwater-x86_64-unknown-linux-musl.tar.gz
      - name: Build and push the image
        run: |
          image="ghcr.io/${GITHUB_REPOSITORY,,}"
          tagged="$image:${GITHUB_REF_NAME#v}"
          docker build --file Containerfile --tag "$tagged" highwater-x86_64-unknown-linux-musl
          # A prerelease, or a fix of an older version, is not the latest release.
          if [ "$(gh release view --json tagName --jq .tagName)" = "$GITHUB_REF_NAME" ]; then
            docker tag "$tagged" "$image:latest"
          fi
          echo "$GH_TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          docker push --all-tags "$image"
