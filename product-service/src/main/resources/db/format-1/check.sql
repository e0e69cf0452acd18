-- Holds, backorders, allotments, supplier orders and imports all continue from their rows. The checks of
-- order-service and order-orchestrator cover the commands and replies that are in flight.
select '' where false
