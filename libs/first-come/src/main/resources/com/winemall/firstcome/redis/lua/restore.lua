-- Restores admissions from PostgreSQL, in the order of their tickets, with twelve arguments each. `free` is
-- negative until finish.lua adds the quantities.
for i = 1, #ARGV, 12 do
  local item = tonumber(ARGV[i + 11])
  local person, quantity, previous = ARGV[i], tonumber(ARGV[i + 4]), admission_of(ARGV[i], item)
  local admission = { item = item, state = ARGV[i + 1], ticket = ARGV[i + 2], number = ARGV[i + 3],
    quantity = quantity, sold = 0, arrived = ARGV[i + 5], admitted = ARGV[i + 6],
    reference = ARGV[i + 7], bought = '', request = ARGV[i + 8], up_to = ARGV[i + 9] }
  local released_units = tonumber(ARGV[i + 10])
  if previous then
    admission.sold, admission.bought =
        tonumber(previous.sold) + tonumber(previous.quantity), previous.reference
  end
  save(person, admission)
  if admission.state == 'W' then
    add_to_waitlist(person, admission)
  else
    save_result(person, admission)
    add(of(item, admission.state == 'S' and 'sold' or 'held'), quantity - released_units)
    add(of(item, 'free'), released_units - quantity)
    if released_units > 0 then
      redis.call('HSET', ENDED, admission.ticket .. '|released', released_units)
    end
    if math.floor(admission.admitted / 1000000) == tonumber(second) and field('recounted') ~= admission.number then
      set('recounted', admission.number)
      count('admitted')
    end
    if admission.state == 'S' then
      redis.call('HSET', ENDED, admission.ticket, 'SOLD')
    end
  end
end
return {}
