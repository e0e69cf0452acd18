# For trials and load tests, in which all customers have one address.
winemall.codes.invalid-per-address-max: 1000000
