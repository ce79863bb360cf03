# No act limits how much a figure may change. From 2015 to 2026, no built-in figure rose by more than 16 % at once, and a
# lost or added digit changes it tenfold.
largest_unconfirmed_change_percent: {value: 25, assumed: true}
