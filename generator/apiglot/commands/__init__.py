"""The logic of the commands: functions that take a project and return plans, findings and reports."""
