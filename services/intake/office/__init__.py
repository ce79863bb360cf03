"""The address, opening hours and telephone number of each office. The office's head or the operator enters them."""
