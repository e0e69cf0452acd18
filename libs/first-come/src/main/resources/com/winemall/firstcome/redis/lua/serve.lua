-- Gives free units to the queue.
return serve_queues(ARGV[1], tonumber(ARGV[2]))
