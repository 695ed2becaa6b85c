name: CI
on: push
jobs:
  lint:
    runs-on: ubuntu-latest
  build:
    runs-on: ubuntu-latest
  test:
    needs: build
    runs-on: ubuntu-latest
    strategy:
      matrix:
        shard: [1, 2]
  deploy:
    needs: [lint, test]
    runs-on: ubuntu-latest
