# Load tests send the requests of thousands of customers from one address.
winemall.codes.invalid-per-address-max: 1000000
