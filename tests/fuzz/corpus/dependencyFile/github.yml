name: CI
jobs:
  one: {name: "a${{ x }}", strategy: {matrix: {n: [1]}}}
  b: {needs: [one], uses: ./none.yml}
