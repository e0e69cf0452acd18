-- Restores admissions from PostgreSQL, in the order of their tickets, with eleven arguments each.
for i = 1, #ARGV, 11 do
  local person, quantity, previous = ARGV[i], tonumber(ARGV[i + 4]), admission_of(ARGV[i])
  local admission = { state = ARGV[i + 1], ticket = ARGV[i + 2], number = ARGV[i + 3],
    quantity = quantity, sold = 0, arrived = ARGV[i + 5], admitted = ARGV[i + 6],
    reference = ARGV[i + 7], bought = '', request = ARGV[i + 8], up_to = ARGV[i + 9] }
  local given_back = tonumber(ARGV[i + 10])
  if previous then
    admission.sold, admission.bought =
        tonumber(previous.sold) + tonumber(previous.quantity), previous.reference
  end
  save(person, admission)
  if admission.state == 'W' then
    redis.call('ZADD', QUEUE, admission.ticket, person)
  else
    save_answer(person, admission)
    add(admission.state == 'S' and 'sold' or 'held', quantity - given_back)
    add('free', given_back - quantity)
    if given_back > 0 then
      redis.call('HSET', ENDED, admission.ticket .. '|back', given_back)
    end
    if math.floor(admission.admitted / 1000000) == tonumber(second) then
      count('admitted')
    end
    if admission.state == 'S' then
      redis.call('HSET', ENDED, admission.ticket, 'SOLD')
    end
  end
end
return {}
