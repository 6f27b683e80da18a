apiVersion: light.example.com/v1
kind: Lamp
metadata: {name: reading-lamp}
spec: {watts: 40}
