"""The node's advice names the options and commands of the command line. This puts Python's in their place."""

import re

_ARGUMENTS = {
    "time": "minutes",
    "memory": "memory_mib",
    "disk": "disk_mib",
    "price-max": "price_max",
    "from": "providers",
    "sum": "budget",
    "task-time": "task_seconds",
    "in": "inputs",
    "output": "outputs",
    "output-max": "output_max_mib",
    "args-from": "args",
    "stored-inputs": "stored_inputs",
    "checkpoint-every": "checkpoint_seconds",
} | {name: name for name in ("count", "env", "setup", "checkpoint", "queue", "repeat", "verify", "exclude")}
_METHODS = {
    "machine list": "Node.rentals()",
    "machine offers": "Node.offers()",
    "machine extend": "VM.extend()",
    "machine copy": "VM.download()",
    "machine image remove": "Node.remove_image()",
    "node wallet": "Node.wallet()",
    "node status": "Node.status()",
    "swarm list": "Node.jobs()",
    "swarm end": "Job.end()",
    "swarm retry": "Job.retry()",
}
_UNAVAILABLE = re.compile(
    r", or queue for one with --wait| \(in a program: \w+\)|cd .* && (?=omerta swarm retry)|omit --arch or "
)
_COMMAND = re.compile(rf'"?omerta ({"|".join(_METHODS)})(?! --forget)( [0-9a-f]+\b)?"?')
_OPTION = re.compile(r"(?<![\w/-])--([a-z]+(?:-[a-z]+)*)")


def reworded(text: str) -> str:
    text = _UNAVAILABLE.sub("", text)
    text = re.sub(r"--time ([0-9]{1,4})h", lambda hours: f"--time {60 * int(hours[1])}", text)
    text = _COMMAND.sub(lambda command: _METHODS[command[1]] + (f" for{command[2]}" if command[2] else ""), text)
    return _OPTION.sub(lambda option: _ARGUMENTS.get(option[1], option[0]), text)
