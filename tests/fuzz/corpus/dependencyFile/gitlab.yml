stages: [one, two]
.base: {stage: one}
a: {extends: [.base], parallel: 2}
b: {stage: two, needs: [{job: a}]}
