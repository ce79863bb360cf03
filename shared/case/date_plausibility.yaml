# No act limits how old a registered package may be, or how far ahead a sitting is convened. A date nearly a year away is a
# mistyped year, which is common in January. A nearer date may belong to a case that was begun on paper.
farthest_days: {value: 330, assumed: true}
