# In demos and benchmarks, one customer may place thousands of orders.
winemall.email.beyond-share-max: 1000000
